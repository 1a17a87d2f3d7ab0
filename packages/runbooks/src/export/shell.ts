import type { PlannedAction } from '@steward/contracts'
import { parameterPairs } from '../list-parameters.ts'
import { say } from '../say.ts'
import { shellLine, shellWord } from '../shell-words.ts'
import { decodePath } from '../text.ts'
import {
  promptForOutputsLines,
  commentLine,
  connectionSuffix,
  requireSecretsLines,
  manualStepLines,
  shellSource,
  shellArgument,
  type ExportInput,
  type ExportResult,
  type ExportedStep,
} from './common.ts'
import { withConfigGuard, shellConfigGuard } from './config-guard.ts'
import { commonNotes, nodeInPath } from './notes.ts'

type Sent = Exclude<PlannedAction, { kind: 'look' | 'person' }>
const verbs = { POST: 'create', PUT: 'set', DELETE: 'delete' } as const

/**
 * `pvesh` exits with 0 even if its task has failed (pve-manager: PVE/CLI/pvesh.pm), so the script reads the task's
 * status.
 */
const helper = `api() {
  said=$(pvesh "$@" --output-format json) || { printf '%s\\n' "$said" >&2; exit 1; }
  printf '%s\\n' "$said"
  upid=$(printf '%s\\n' "$said" | grep -o 'UPID:[^"[:space:]]*' | tail -n 1) || return 0
  [ -n "$upid" ] || return 0
  end=$(pvesh get "/nodes/$(printf %s "$upid" | cut -d: -f2)/tasks/$upid/status" --output-format json)
  case $end in
    *'"exitstatus":"OK"'* | *'"exitstatus":"WARNINGS'*) ;;
    *) printf '%s\\n' "$end" >&2; exit 1 ;;
  esac
}`

/**
 * Exports a plan as a script for a root shell. If one node can do everything, the script names it and uses `qm` and
 * `pct`, which only know the guests of their own node; a plan for several nodes runs on any of them, because `pvesh`
 * forwards each call.
 */
export function toShell({ title, steps, translate }: ExportInput): ExportResult {
  const here = steps.filter((step) => connectionSuffix(step) === '')
  const sent = here.flatMap(({ act }) => (act.kind === 'look' || act.kind === 'person' ? [] : [act]))
  const nodes = new Set(sent.flatMap((act) => placeOf(act) ?? []))
  const [only] = nodes
  const own = nodes.size === 1 && only !== undefined ? only : null
  const body = steps.flatMap((step, at) => [
    ...toLines(step, { translate, own }),
    ...promptForOutputsLines(steps, at + 1),
    '',
  ])
  const lines = [
    '#!/bin/sh',
    commentLine(translate(title)),
    'set -eu',
    ...requireSecretsLines(steps),
    ...(own === null ? [] : [onlyOn(own)]),
    ...(body.some((line) => line.trimStart().startsWith('api ')) ? [helper] : []),
    ...(here.some(({ before }) => before)
      ? ['read_config() { pvesh get "$1" --output-format json; }', shellConfigGuard]
      : []),
    '',
    ...body,
  ]
  return {
    text: `${lines.join('\n').trimEnd()}\n`,
    notes: [...commonNotes(steps), ...(here.length < steps.length ? [say('export.elsewhere')] : [])],
  }
}

const placeOf = (act: Sent): string | null => (act.kind === 'shell' ? act.node : nodeInPath(act.path))

const onlyOn = (node: string): string =>
  `[ "$(hostname -s)" = ${shellWord(node)} ] || { echo ${shellWord(`Run this on ${node}.`)} >&2; exit 1; }`

function toLines(
  step: ExportedStep,
  { translate, own }: Pick<ExportInput, 'translate'> & { own: string | null },
): string[] {
  const { title, act } = step
  const head = commentLine(translate(title))
  if (act.kind === 'look') return [head]
  if (act.kind === 'person') return [head, ...manualStepLines(act, translate)]
  const line = lineOf(act, own)
  // A shell only reaches its own cluster.
  return [head, ...(connectionSuffix(step) === '' ? withConfigGuard(step, line) : [commentLine(line)])]
}

function lineOf(act: Sent, own: string | null): string {
  if (act.kind === 'shell') return own === null ? shellLine(['ssh', `root@${act.node}`, act.command]) : act.command
  if (own !== null && act.shell !== null) return shellSource(act.shell).replace(/^pvesh /, 'api ')
  const options = parameterPairs(act).map(([name, value]) => `${shellWord(`--${name}`)} ${shellArgument(value)}`)
  return ['api', verbs[act.method], shellArgument(decodePath(act.path)), ...options].join(' ')
}
