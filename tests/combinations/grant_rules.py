"""Rules: requests to SQS and STS carry their tenant's current credentials."""
from facts import Violation


def credentials_are_valid(facts):
    for login in facts.seen.logins:
        used = login.credential
        if not used or (used.tenant, used.service) != (login.tenant,
                                                       login.service):
            yield Violation("wrong-credentials", str(login))
        elif login.at >= used.expires:
            yield Violation("expired-credentials", str(login))


RULES = [credentials_are_valid]
