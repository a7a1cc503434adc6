"""How `./dev test --release` resumes, with small steps in a scratch repository."""
import signal

from sandbox import SOURCE, Sandbox, main

STEPS = """
set -euo pipefail
source "$0/scripts/common.sh"
source "$0/scripts/resume.sh"
step_first() { sh build/work first; echo "the first step went on"; }
step_suite() { resume_ctest build -R "$(cat build/selection)"; }
run_steps "first suite" "$@"
"""
EVERYTHING = ["first", "unit", "unit-2"]


class Resume(Sandbox):
    def setUp(self):
        super().setUp()
        self.need("git", "ctest")
        self.write(".gitignore", "build\n")
        self.write("source", "original")
        self.write("build/selection", "^unit")
        self.write("build/work",
                   'cd "$(dirname "$0")"; echo $1 >>ran; [ ! -f $1.sh ] || . ./$1.sh')
        self.write("build/CTestTestfile.cmake", """
            foreach(name unit unit-2 unselected)
              add_test(${name} sh work ${name})
              set_tests_properties(${name} PROPERTIES SKIP_RETURN_CODE 77)
            endforeach()""")
        self.call("git", "init")
        self.commit()

    def commit(self):
        self.call("git", "add", "--all")
        self.call("git", "-c", "user.name=Test", "-c", "user.email=test@example.com",
                  "commit", "--no-verify", "--no-gpg-sign", "--message=Test")

    def check(self, *steps, runs, status=0):
        ran = self.write("build/ran", "")
        output = self.call("bash", "-c", STEPS, SOURCE, *steps, status=status,
                           start_new_session=True)
        self.assertCountEqual(ran.read_text().split(), runs, output)
        return output

    def test_passed_steps_do_not_run_again(self):
        self.check(runs=EVERYTHING)
        self.write("tests/__pycache__/helper.pyc", "written by a test")
        self.assertRegex(self.check(runs=[]), r"first +passed.*\n +suite +passed.*\n$")

    def test_a_step_ends_at_its_first_failure_and_later_steps_still_run(self):
        fault = self.write("build/first.sh", "exit 1")
        output = self.check(runs=EVERYTHING, status=1)
        self.assertNotIn("went on", output)
        self.assertRegex(output, r"first +FAILED.*\n +suite +passed")
        fault.unlink()
        self.check(runs=["first"])

    def test_only_the_failed_test_runs_again(self):
        fault = self.write("build/unit.sh", "exit 1")
        self.assertRegex(self.check(runs=EVERYTHING, status=1), r"unit: Failed\n$")
        fault.unlink()
        self.assertNotIn("Failed", self.check(runs=["unit"]))

    def test_skipped_steps_and_tests_have_not_passed(self):
        self.write("build/first.sh", "exit 77")
        self.write("build/unit-2.sh", "exit 77")
        self.assertRegex(self.check(runs=EVERYTHING, status=1),
                         r"first +SKIPPED.*\n +suite +FAILED.*\n +unit-2: Skipped\n$")
        self.check(runs=["first", "unit-2"], status=1)

    def test_a_killed_run_keeps_the_tests_that_passed(self):
        # Field 6 is the session that check() started, which is also the runner's process group.
        fault = self.write("build/unit-2.sh", """
            until grep -q unit checks/*/suite.passed; do sleep 0.05; done
            kill -9 -$(cut -d' ' -f6 /proc/$PPID/stat)""")
        self.check(runs=EVERYTHING, status=-signal.SIGKILL)
        fault.unlink()
        self.assertRegex(self.check("first", runs=[]), "suite +interrupted")
        self.check(runs=["unit-2"])

    def test_an_edit_or_a_new_file_starts_over_but_a_commit_does_not(self):
        self.check(runs=EVERYTHING)
        for name in ["source", "untracked"]:
            self.write(name, "changed")
            self.check(runs=EVERYTHING)
        self.assertEqual(self.call("git", "diff", "--cached"), "")
        self.commit()
        self.check(runs=[])

    def test_results_do_not_count_if_the_sources_change_during_the_step(self):
        fault = self.write("build/unit.sh", "echo changed >../source")
        self.assertRegex(self.check(runs=EVERYTHING, status=1), r"suite +INVALID.*\n +M\tsource")
        fault.unlink()
        self.write("source", "original")
        self.check(runs=["unit", "unit-2"])

    def test_named_steps_run_alone(self):
        self.assertIn("the steps are: first suite", self.check("first", "x", runs=[], status=1))
        self.assertRegex(self.check("suite", runs=["unit", "unit-2"]), "first +not run")
        self.check(runs=["first"])

    def test_a_selection_without_tests_fails(self):
        self.write("build/selection", "absent")
        self.assertIn("no tests", self.check("suite", runs=[], status=1))

    def test_the_release_has_a_function_for_each_step_and_a_commit_to_upgrade_from(self):
        output = self.call("bash", "-ec", """source scripts/release.sh
            declare -F "${release_steps[@]/#/step_}"; last_release""", cwd=SOURCE)
        self.assertRegex(output, r"^(step_\w+\n)+[0-9a-f]{7,}\n$")


if __name__ == "__main__":
    main()
