import type { ExportForm, RunPlan } from '@steward/contracts'
import { say } from '../../say.ts'
import type { ExportResult } from '../common.ts'
import { stewardPlaybook } from './ansible.ts'
import { stewardCurl } from './curl.ts'
import { stewardPython } from './python.ts'

const writers = { curl: stewardCurl, python: stewardPython, ansible: stewardPlaybook }

/**
 * A script for a change that decides as it goes, such as an update that may roll back. A list of PVE calls would take
 * every branch, so the script has Steward run the change.
 */
export function toStewardScript(
  form: Exclude<ExportForm, 'shell'>,
  cluster: string,
  { runbook, input, steps }: Pick<RunPlan, 'runbook' | 'input' | 'steps'>,
): ExportResult {
  if (form === 'terraform' || form === 'pulumi') return { text: null, notes: [say('export.state-cannot')] }
  const signIn = steps.some(({ act }) => act.kind === 'shell') ? { cluster, username: 'root', realm: 'pam' } : null
  return {
    text: writers[form]({ cluster, request: JSON.stringify({ runbook, input }), signIn }),
    notes: [
      say('export.through-steward'),
      say(signIn ? 'export.needs-ssh' : 'export.steward-token'),
      ...(form === 'curl' ? [say('export.needs-jq')] : []),
    ],
  }
}
