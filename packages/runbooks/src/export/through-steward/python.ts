import { secondFactorError, type StewardRequest } from './request.ts'

const withToken = `headers["Authorization"] = "PVEAPIToken=" + setting("PVE_TOKEN")`

const withSession = (signIn: object): string => `user = ${JSON.stringify(signIn)}
if api("session/sign-in", {**user, "password": setting("PVE_PASSWORD")})["kind"] != "signed-in":
    sys.exit("${secondFactorError}")
atexit.register(api, "session/sign-out", {})`

export const stewardPython = ({ cluster, request, signIn }: StewardRequest): string => `#!/usr/bin/env python3
import ${signIn ? 'atexit, ' : ''}json, os, sys, time, urllib.error, urllib.request, uuid

runs = ${JSON.stringify(`clusters/${cluster}/runs`)}
request = json.loads(${JSON.stringify(request)})
headers = {"Content-Type": "application/json", "X-Steward": "1"}
opener = urllib.request.build_opener(urllib.request.HTTPCookieProcessor())


def setting(name):
    return os.environ.get(name) or sys.exit(f"Set {name}.")


def api(path, body=None):
    data = None if body is None else json.dumps(body).encode()
    try:
        with opener.open(urllib.request.Request(f"{setting('STEWARD_URL')}/api/{path}", data, headers)) as reply:
            return json.loads(reply.read() or "null")
    except urllib.error.HTTPError as error:
        sys.exit(error.read().decode())


${signIn ? withSession(signIn) : withToken}

plan = api(f"{runs}/plan", request)
if plan["blocked"]:
    sys.exit(json.dumps([check for check in plan["checks"] if check["level"] != "ok"] + plan["missing"], indent=2))
started = api(runs, {**request, "input": plan["input"], "hash": plan["hash"], "key": uuid.uuid4().hex})
while (run := api(f"{runs}/{started['id']}"))["endedAt"] is None and run["state"] != "needs-attention":
    time.sleep(5)
print(f"R-{run['id']}: {run['state']}")
sys.exit(0 if run["state"] == "succeeded" else 1)
`
