"""The default suite checks each guarantee on real nodes."""

import os
import subprocess
import unittest
from pathlib import Path

from targets import tests_in_sources

SUITES = Path(__file__).with_name("suites")
BUILD = Path(os.environ["POSTRIDER_BINARY"]).parents[1]
GUARANTEES = {
    "accepted events are durable": [
        "MainJob.APublishThatIsRolledBackDeliversNothing",
        "Repeats.OfACallThatAKilledNodeDidNotAnswerFindOrMakeItsEvent"],
    "delivery is at least once, also when a node is killed": [
        "Crash.KillingANodeInMidFlightLosesNothingAndAnotherTakesOver"],
    "first attempts are ordered": [
        "Order.FirstAttemptsOf64StreamsKeepTheirOrderBehindFailingHeads",
        "ordering.strict"],
    "a request holds no database resources": [
        "Promises.NoTransactionIsOpenWhileARequestIsUnderWay"],
    "writes are fenced": ["Supervision.ALateOwnersOutcomeLandsOnNothing"],
    "a 2xx status line counts as delivered": [
        "Retry.A2xxThatStallsItsBodyIsOneArrival"],
    "a deferral spends no attempt": [
        "Health.AReceiverThatFailsIsHeldTriedAndServedAgainInOrder"],
    "failures follow the retry schedule": [
        "Retry.WhatMayPassIsRetriedUntilTheLadderIsExhausted"],
    "endpoints and tenants are isolated": [
        "Fairness.ManySickEndpointsTogetherDelayNobodyEither",
        "HealthCases.ATarpitFarmOfOneTenantDelaysNoOther",
        "Fairness.ATenantThatAsksMuchDelaysNobody"],
    "recovery needs no operator": [
        "Health.ATrialWhoseNodeDiesNeitherBlocksNorCounts",
        "Supervision.ANodeThatCantRenewStopsAndComesBackByItself"],
    "payloads keep their bytes": ["ExactBytes.OfPublishArrive"],
    "sizes and history are bounded": [
        "BadInput.WhatIsTooLargeIsRefusedWith413",
        "RetentionOfANode.DropsWhatIsDoneWithAndNothingElse"],
    "the history is true": [
        "Withdrawal.OfWhatANodeHasAtHandKeepsItFromBeingSent",
        "Retry.DeletingAnEndpointCancelsTheRestOnRecord"],
    "changes apply to what follows": ["lifecycle.operator"],
    "a failover invalidates what nodes have cached": ["failover.caches"],
    "a node hands its partitions over when it stops": [
        "Crash.StoppingANodeWithSigtermDuplicatesNothing"],
    "they hold in a generated combination": ["combinations.one_seed"],
}


def suites(*arguments):
    return subprocess.check_output([SUITES, *arguments], text=True)


def default_tests_with_nodes():
    programs = [line.split("\t") for line in
                (BUILD / "test-programs.txt").read_text().splitlines()]
    labels = {"e2e", "faults"} & set(suites("get", "default", "labels").split())
    names = {name for name, label, _ in tests_in_sources(programs)
             if label in labels}
    for suite, file in map(str.split, suites("scripts").splitlines()):
        if suite == "default":
            names.add(".".join(Path(file).parts[1:]).removesuffix("_test.py"))
    return names


class Guarantees(unittest.TestCase):
    def test_the_default_suite_has_their_tests(self):
        names = default_tests_with_nodes()
        for guarantee, tests in GUARANTEES.items():
            with self.subTest(guarantee):
                self.assertEqual(set(tests) - names, set())


if __name__ == "__main__":
    unittest.main()
