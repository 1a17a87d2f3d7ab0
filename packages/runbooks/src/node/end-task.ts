import * as z from 'zod'
import { block, defineRunbook, noImpact, ok } from '../define-runbook.ts'
import { Upid } from '../guest/power/end-task.ts'
import type { LiveTask, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { stopTaskAct } from '../shared/stop-task.ts'
import type { Step } from '../step.ts'

const Input = z.object({ upid: Upid })
type Readings = { task: LiveTask | null; own: boolean }

const nodeOf = (upid: string): string => upid.split(':')[1] ?? ''
const typeOf = (upid: string): string => upid.split(':')[5] ?? '?'

/** Ends a task that does not belong to a single guest: a backup job, an update, a download. */
export const nodeEndTask = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'node-end-task',
  input: Input,
  subject: ({ upid }) => ({ kind: 'node', id: nodeOf(upid) }),
  async read({ upid }, pve) {
    const task = (await pve.node.activeTasks(nodeOf(upid))).find((candidate) => candidate.upid === upid) ?? null
    return { task: task && { ...task }, own: task?.user.split('!')[0] === pve.user }
  },
  title: ({ upid }) => say('end.title-node', { type: typeOf(upid), node: nodeOf(upid) }),
  checks: (_, { task }) =>
    task ? [ok('task', say('end.lives', { type: task.type, user: task.user }))] : [block('task', say('end.gone'))],
  steps: ({ upid }) => [endStep(upid)],
  impact: () => ({ ...noImpact, says: say('end.costs') }),
  permissions: [({ upid }, { own }) => (own ? [] : [{ path: `/nodes/${nodeOf(upid)}`, privilege: 'Sys.Modify' }])],
})

function endStep(upid: string): Step {
  const isAlive = async (pve: PveReader) =>
    (await pve.node.activeTasks(nodeOf(upid))).some((task) => task.upid === upid)
  return {
    id: 'end',
    title: say('end.step', { type: typeOf(upid) }),
    act: stopTaskAct(nodeOf(upid), upid),
    isAlreadyDone: async (pve) => !(await isAlive(pve)),
    verify: async (pve) => ((await isAlive(pve)) ? say('end.still-lives') : null),
    waitSec: 30,
    undo: { notPossible: say('end.undo') },
  }
}
