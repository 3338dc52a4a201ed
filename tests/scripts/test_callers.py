"""The audit of callers finds the calls of each language, and each option that is not known."""
import unittest

import audit_callers
import caller_scan

COMMANDS = ["crm_node", "crm_master"]


def calls(text: str) -> list[tuple[str, str]]:
    return list(caller_scan.options(text, COMMANDS, caller_scan.holders(text, COMMANDS)))


class CallsTest(unittest.TestCase):
    def test_a_call_ends_where_the_next_program_begins(self) -> None:
        self.assertEqual([("crm_node", "--quorum"), ("crm_node", "-VVV")],
                         calls("if crm_node --quorum \\\n -VVV | grep -q 1; then"))

    def test_a_variable_stands_for_its_command(self) -> None:
        text = 'MASTER="${HA_SBIN_DIR}/crm_master -l reboot"\n$MASTER --get-value\n'
        self.assertEqual([("crm_master", "-l"), ("crm_master", "--get-value")], calls(text))

    def test_a_list_of_words_may_have_several_lines(self) -> None:
        self.assertEqual([("crm_node", "-i"), ("crm_node", "--force")],
                         calls('run(["crm_node", "-i",\n     "--force"], "-x")\n'))

    def test_variables_are_read_in_each_language(self) -> None:
        text = "${HA_a:-1} $ENV{'OCF_b'} os.environ.get(\"PCMK_service\") : ${HA_c:=2}"
        self.assertEqual({"HA_a", "OCF_b", "PCMK_service", "HA_c"},
                         caller_scan.read_variables(text))
        self.assertEqual({"HA_c"}, caller_scan.assigned_variables(text))


class UnknownTest(unittest.TestCase):
    def test_letters_count_up_to_one_that_takes_a_value(self) -> None:
        known = {"-q": False, "-n": True, "--name": True}
        words = ["-qq", "-qnV", "-qV", "--name", "--nam"]
        self.assertEqual([None, None, "-V", None, "--nam"],
                         [audit_callers.unknown(word, known) for word in words])
