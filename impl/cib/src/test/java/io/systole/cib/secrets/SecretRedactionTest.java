package io.systole.cib.secrets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretRedactionTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          user=ann,password=«x»,rw
          a=b;pwd=«x;y» next
          host=h password='«a b»' port=1
          run 'password=«a b»' --force
          cmd="mysql --password «x» -e y"
          tool --token "«a b»"
          value="password=&quot;«a b»&quot;"
          Pwd={«a b»};
          password = «x»
          {"password": "«a b»"}
          postgres://«app:p@ss»@host/db
          redis://«:x»@host
          https://host/?a=1&api_key=«x»
          user=ann%«x»,rw
          erlang_cookie=«x»
          bypass=on --passive mode --password --next http://host:80/a@b password=
          """)
  void exactlyTheMarkedPartIsHidden(String marked) {
    String hidden = marked.replaceAll("«.*?»", SecretNames.HIDDEN);
    assertEquals(hidden, SecretRedaction.STANDARD.text(marked.replaceAll("[«»]", "")));
    assertEquals(hidden, SecretRedaction.STANDARD.text(hidden));
  }

  @Test
  void thePasswordOfALoginIsASecretByItself() {
    assertEquals(List.of("app:x", "x"), SecretRedaction.STANDARD.secrets("url", "db://app:x@host"));
  }
}
