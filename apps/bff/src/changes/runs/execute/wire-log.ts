import {
  commandText,
  toWireRequest,
  type PveAct,
  type RunRecord,
  type WriteResult,
  type ShellAct,
} from '@steward/runbooks'
import { maskGuestSecrets } from '@steward/pve-format'
import type { AuditLog } from '../../../data/store/tables/audit.ts'
import type { RunStore } from '../../../data/store/tables/runs.ts'
import type { StoredPlan } from '../../../data/store/tables/stored-run.ts'
import { unixSeconds, type Clock } from '../../../runtime/clock.ts'
import { ownerOf } from '../../../users/access/actor.ts'

const shellMethod = 'SHELL'

/** A sent call as text, with its secrets hidden. */
export function callText(act: PveAct): string {
  const { path, parameters } = toWireRequest(act, () => '****')
  return `${act.method} ${path} ${new URLSearchParams(parameters).toString()}`.trim()
}

export const shellText = ({ node, command }: ShellAct): string => `${shellMethod} ${node} ${commandText(command)}`

export const responseText = (sent: WriteResult): string =>
  sent.kind === 'task' ? sent.upid : 'words' in sent ? (sent.words ?? '') : ''

/** The call in the format of the audit log, made from the line in the run's record. */
function callOf(text: string): { method: string; path: string; parameters: Record<string, string> } {
  const [method = '', path = '', ...rest] = text.split(' ')
  if (method === shellMethod) return { method, path, parameters: { command: rest.join(' ') } }
  return { method, path, parameters: Object.fromEntries(new URLSearchParams(rest[0] ?? '')) }
}

export type WireLog = ReturnType<typeof createWireLog>

/** Records each call of a run with its answer, and adds them to the audit log when the run ends. */
export function createWireLog({ clock, store, audit }: { clock: Clock; store: RunStore; audit: AuditLog }) {
  const note = (run: RunRecord, kind: 'call' | 'answer', text: string) =>
    store.note(run.id, unixSeconds(clock), run.user, { step: null, kind, text: maskGuestSecrets(text, run) })

  async function callsOf(run: RunRecord) {
    const lines = await store.log(run.id)
    return lines.flatMap((line, at) => {
      if (line.kind !== 'call') return []
      // A call has no answer if Steward was killed while it waited.
      const next = lines.slice(at + 1).find(({ kind }) => kind === 'answer' || kind === 'call')
      const answer = next?.kind === 'answer' ? next.text : '–'
      const status = Number(answer.split(' ')[0])
      const result = answer.replace(/^\S+ ?/, '')
      return [{ ...callOf(line.text), status: Number.isInteger(status) ? status : null, result }]
    })
  }

  return {
    call: (run: RunRecord, text: string) => note(run, 'call', text),
    answer: (run: RunRecord, status: number | null, text: string) =>
      note(run, 'answer', `${status ?? '–'} ${text}`.trim()),
    async end(run: RunRecord, { subject, title }: StoredPlan) {
      await audit.append({
        at: unixSeconds(clock),
        cluster: run.cluster,
        user: run.user,
        address: run.address,
        action: `run-${run.runbook}`,
        calls: await callsOf(run),
        outcome: run.state === 'succeeded' ? 'done' : run.state === 'failed' ? 'failed' : 'refused',
        detail: [
          `R-${run.id}`,
          `${subject.kind}/${subject.id}`,
          title.params?.['name'],
          run.state,
          ownerOf(run) !== run.user && `for ${ownerOf(run)}`,
          run.overrides && `override: ${run.overrides.join(', ')}`,
        ]
          .filter(Boolean)
          .join(' '),
      })
    },
  }
}
