import { parameterPairs } from '../list-parameters.ts'
import { say } from '../say.ts'
import { shellWord } from '../shell-words.ts'
import {
  promptForOutputsLines,
  placeholdersOf,
  commentLine,
  connectionSuffix,
  connectionSuffixes,
  isPveAct,
  requireSecretsLines,
  manualStepLines,
  placeholderVariable,
  shellArgument,
  formatPlannedText,
  type ExportInput,
  type ExportResult,
  type ExportedStep,
} from './common.ts'
import { withConfigGuard, shellConfigGuard } from './config-guard.ts'
import { commonNotes } from './notes.ts'

/**
 * Each call ends the script with PVE's own message if PVE refuses it; if PVE starts a task, the script waits for its
 * end. PVE signs its certificates with its own authority, which no other system trusts.
 */
const helpers = `: "\${PVE_URL:?such as https://pve.example:8006}" "\${PVE_TOKEN:?such as root@pam!name=uuid}"
# PVE's own authority: a copy of /etc/pve/pve-root-ca.pem of any node. Not needed with a publicly trusted certificate.
: "\${PVE_CA:=}"
answer=$(mktemp)
trap 'rm -f "$answer"' EXIT
call() {
  method=$1 path=$2
  shift 2
  curl --silent --show-error --fail-with-body --dump-header "$answer" \${PVE_CA:+--cacert "$PVE_CA"} \\
    --header "Authorization: PVEAPIToken=$PVE_TOKEN" --request "$method" "$@" "$PVE_URL/api2/json$path" && return
  failed=$?
  echo "$method $path: $(grep '^HTTP/' "$answer" | tail -n 1)" >&2
  [ "$failed" != 60 ] || echo 'The certificate is not trusted: set PVE_CA.' >&2
  return "$failed"
}
# Starts a call and, where PVE answers with a task, waits for its end.
run() {
  said=$(call "$@") || exit 1
  upid=$(printf %s "$said" | grep -o 'UPID:[^"]*') || return 0
  task=/nodes/$(printf %s "$upid" | cut -d: -f2)/tasks/$(printf %s "$upid" | sed 's/:/%3A/g; s/@/%40/g; s/!/%21/g')
  while :; do
    state=$(call GET "$task/status") || exit 1
    case $state in
      *'"status":"running"'*) sleep 1 ;;
      *'"exitstatus":"OK"'* | *'"exitstatus":"WARNINGS'*) return 0 ;;
      *) printf '%s\\n' "$state" >&2; exit 1 ;;
    esac
  done
}`

/** Percent-encodes every byte of its argument. */
const encode = `encode() { printf %s "$1" | od -An -v -tx1 | tr -d '\\n' | tr ' ' %; }`

/** Exports a plan as API calls with curl and a token. Calls that need a ticket of root are marked. */
export function toCurl({ title, steps, translate }: ExportInput): ExportResult {
  const lines = [
    '#!/bin/sh',
    commentLine(translate(title)),
    'set -eu',
    ...requireSecretsLines(steps),
    ...connectionSuffixes(steps).map((end) => `: "\${PVE_URL${end}:?}" "\${PVE_TOKEN${end}:?}"`),
    helpers,
    ...(placeholdersOf(steps).length > 0 ? [encode] : []),
    ...(steps.some(({ before }) => before) ? ['read_config() { call GET "$1"; }', shellConfigGuard] : []),
    '',
    ...steps.flatMap((step, at) => [...toLines(step, translate), ...promptForOutputsLines(steps, at + 1), '']),
  ]
  return {
    text: `${lines.join('\n').trimEnd()}\n`,
    notes: [
      ...commonNotes(steps),
      ...(steps.some((step) => isPveAct(step.act) && step.act.asRoot) ? [say('export.root-ticket')] : []),
      ...(steps.some((step) => step.act.kind === 'shell') ? [say('export.shell-left-out')] : []),
    ],
  }
}

function toLines(step: ExportedStep, translate: ExportInput['translate']): string[] {
  const { title, act } = step
  const head = commentLine(translate(title))
  if (act.kind === 'look') return [head]
  if (act.kind === 'person') return [head, ...manualStepLines(act, translate)]
  if (act.kind === 'shell') return [head, commentLine(`in a root shell of ${act.node}: ${act.command}`)]
  const fields = parameterPairs(act).map(
    ([name, value]) => `--data-urlencode ${shellWord(`${name}=`)}${shellArgument(value)}`,
  )
  // PVE accepts the parameters of a DELETE only in the address (docs/dev/pve-behaviour.md §2.3).
  const inAddress = act.method === 'DELETE' && fields.length > 0 ? ['--get'] : []
  const path = formatPlannedText(act.path, (blank) => `"$(encode "$${placeholderVariable(blank)}")"`, shellWord)
  const call = ['run', act.method, path, ...inAddress, ...fields].join(' ')
  const end = connectionSuffix(step)
  const there = `PVE_URL=$PVE_URL${end} PVE_TOKEN=$PVE_TOKEN${end} PVE_CA=\${PVE_CA${end}:-}`
  return [head, ...withConfigGuard(step, end === '' ? call : `(${there}; ${call})`)]
}
