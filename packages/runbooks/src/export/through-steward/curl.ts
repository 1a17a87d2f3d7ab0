import { shellWord } from '../../shell-words.ts'
import { secondFactorError, type StewardRequest } from './request.ts'

// Secrets go through standard input, because other users can read a process's arguments.
const withToken = `: "\${PVE_TOKEN:?Set it to USER@REALM!NAME=SECRET}"
authorized() { printf 'Authorization: PVEAPIToken=%s' "$PVE_TOKEN" | send -H @- "$@"; }`

const withSession = (signIn: object): string => `: "\${PVE_PASSWORD:?Set it to the password of root@pam}"
cookies=$(mktemp)
authorized() { send -b "$cookies" -c "$cookies" -H 'X-Steward: 1' "$@"; }
trap 'authorized -d {} "$STEWARD_URL/api/session/sign-out" >/dev/null || :; rm -f "$cookies"' EXIT
trap 'exit 1' INT TERM
reply=$(jq -n --argjson user ${shellWord(JSON.stringify(signIn))} '$user + {password: env.PVE_PASSWORD}' |
  authorized -d @- "$STEWARD_URL/api/session/sign-in") || fail "$reply"
[ "$(field .kind)" = signed-in ] || fail '${secondFactorError}'`

export const stewardCurl = ({ cluster, request, signIn }: StewardRequest): string => `#!/bin/sh
set -eu
: "\${STEWARD_URL:?Set it to the address of Steward}"
cluster=${shellWord(cluster)}
request=${shellWord(request)}

fail() { printf '%s\\n' "$1" >&2; exit 1; }
field() { printf '%s' "$reply" | jq -r "$@"; }
send() { curl -sS --fail-with-body -H 'Content-Type: application/json' "$@"; }
api() {
  url=$STEWARD_URL/api/clusters/$cluster/$1
  shift
  reply=$(authorized "$@" "$url") || fail "$reply"
}

${signIn ? withSession(signIn) : withToken}

api runs/plan -d "$request"
[ "$(field .blocked)" = false ] || fail "$(field '(.checks[] | select(.level != "ok")), .missing[]')"
key=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \\n')
api runs -d "$(field --arg key "$key" '{runbook, input, hash, key: $key}')"
id=$(field .id)
while api "runs/$id"; [ "$(field '.endedAt == null and .state != "needs-attention"')" = true ]; do sleep 5; done
echo "R-$id: $(field .state)"
[ "$(field .state)" = succeeded ]
`
