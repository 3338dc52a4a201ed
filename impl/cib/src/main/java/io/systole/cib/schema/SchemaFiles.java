package io.systole.cib.schema;

import com.thaiopensource.resolver.AbstractResolver;
import com.thaiopensource.resolver.Identifier;
import com.thaiopensource.resolver.Input;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;

/**
 * Resolves the files of {@code schemas/} on the class path. The files refer to each other by
 * relative URIs, which do not resolve inside a jar. So a custom URI scheme makes them absolute.
 */
public final class SchemaFiles extends AbstractResolver {

  private static final String SCHEME = "schema";

  /** The address of a file, such as {@code cib/pacemaker-4.0.rnc}. */
  public static String address(String file) {
    return SCHEME + ":/" + file;
  }

  static boolean exists(String file) {
    return SchemaFiles.class.getResource("/schemas/" + file) != null;
  }

  /**
   * Opens a schema file by its URI, such as {@code schema:/cib/pacemaker-4.0.rnc}.
   *
   * @throws FileNotFoundException if there is no such schema file
   */
  public static InputStream open(String address) throws FileNotFoundException {
    URI uri = URI.create(address);
    if (!SCHEME.equals(uri.getScheme())) {
      throw new FileNotFoundException(address + " is not among the schemas, so it is not read");
    }
    InputStream file = SchemaFiles.class.getResourceAsStream("/schemas" + uri.getPath());
    if (file == null) {
      throw new FileNotFoundException("there is no " + uri.getPath() + " among the schemas");
    }
    return file;
  }

  @Override
  public void resolve(Identifier id, Input input) throws IOException {
    if (!input.isResolved()) {
      String reference = id.getUriReference();
      input.setUri(
          id.getBase() == null
              ? reference
              : URI.create(id.getBase()).resolve(reference).toString());
    }
  }

  @Override
  public void open(Input input) throws IOException {
    if (!input.isOpen()) {
      input.setByteStream(open(input.getUri()));
    }
  }
}
