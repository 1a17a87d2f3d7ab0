import type { RunPlan } from '@steward/contracts'
import { say } from '../say.ts'
import { shellWord } from '../shell-words.ts'
import type { ExportResult } from './common.ts'

/**
 * A script for a change that decides as it goes, such as an update that may roll back. A list of PVE calls would take
 * every branch, so the script has Steward run the change.
 */
export function toStewardScript(
  cluster: string,
  { runbook, input, steps }: Pick<RunPlan, 'runbook' | 'input' | 'steps'>,
): ExportResult {
  if (steps.some(({ act }) => act.kind === 'shell')) return { text: null, notes: [say('export.needs-ssh')] }
  const text = `#!/bin/sh
set -eu
: "\${STEWARD_URL:?Set it to the address of Steward}" "\${PVE_TOKEN:?Set it to USER@REALM!NAME=SECRET}"
cluster=${shellWord(cluster)}
request=${shellWord(JSON.stringify({ runbook, input }))}

api() {
  url=$STEWARD_URL/api/clusters/$cluster/$1
  shift
  reply=$(printf 'Authorization: PVEAPIToken=%s' "$PVE_TOKEN" |
    curl -sS --fail-with-body -H @- -H 'Content-Type: application/json' "$@" "$url") ||
    { printf '%s\\n' "$reply" >&2; exit 1; }
}
field() { printf '%s' "$reply" | jq -r "$@"; }

api runs/plan -d "$request"
[ "$(field .blocked)" = false ] || { field '(.checks[] | select(.level != "ok")), .missing[]' >&2; exit 1; }
key=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \\n')
api runs -d "$(field --arg key "$key" '{runbook, input, hash, key: $key}')"
id=$(field .id)
while api "runs/$id"; [ "$(field '.endedAt == null and .state != "needs-attention"')" = true ]; do sleep 5; done
echo "R-$id: $(field .state)"
[ "$(field .state)" = succeeded ]
`
  return { text, notes: [say('export.through-steward')] }
}
