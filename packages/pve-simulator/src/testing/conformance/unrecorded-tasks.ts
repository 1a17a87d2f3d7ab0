/**
 * Recordings mention tasks whose start was not recorded. A task id contains the time, the action, the guest and the
 * user, so the request can be sent to the simulator again.
 */
import type { Recording } from '@steward/pve-recordings'
import { jsonFieldsOf, numberField, stringField, type JsonFields } from '../../control/input.ts'
import type { TaskDescription } from '../../world/description.ts'
import { taskQueriedBy, dataOf, taskStartedBy, upidsIn } from './recordings.ts'

export interface SeenTask {
  readonly upid: string
  readonly node: string
  readonly type: string
  readonly id: string
  readonly user: string
  /** Seconds since the epoch. */
  readonly began: number
  readonly ended: number | undefined
  readonly status: string | undefined
}

export function tasksSeenInRecordings(recordings: readonly Recording[]): SeenTask[] {
  const ends = new Map<string, { ended: number; status: string | undefined }>()
  const upids = new Set<string>()
  for (const recording of recordings) {
    for (const upid of [...upidsIn(JSON.stringify(recording.body ?? '')), knownTask(recording)])
      if (upid !== undefined) upids.add(upid)
    const data = dataOf(recording)
    const task = knownTask(recording)
    const text = JSON.stringify(data ?? '')
    const end =
      /"exitstatus":"([^"]*)"/.exec(text)?.[1] ?? (/TASK OK/.test(text) ? 'OK' : /TASK ERROR: ([^"]*)/.exec(text)?.[1])
    if (task !== undefined && end !== undefined && !ends.has(task))
      ends.set(task, { ended: Math.floor(recording.at / 1000), status: end })
    for (const row of Array.isArray(data) ? data.map(jsonFieldsOf) : []) {
      const [upid, ended] = [stringField(row, 'upid'), numberField(row, 'endtime')]
      if (upid !== undefined && ended !== undefined) ends.set(upid, { ended, status: stringField(row, 'status') })
    }
  }
  return [...upids].map((upid) => {
    const [, node = '', , , began = '', type = '', id = '', user = ''] = upid.split(':')
    const end = ends.get(upid)
    return { upid, node, type, id, user, began: Number.parseInt(began, 16), ended: end?.ended, status: end?.status }
  })
}

/** The tasks that existed before the first request. */
export function tasksBeforeRecording(tasks: readonly SeenTask[], begin: number): TaskDescription[] {
  return tasks
    .filter((task) => task.began < begin)
    .toSorted((a, b) => a.began - b.began)
    .map((task) => {
      const base = { node: task.node, type: task.type, id: task.id, user: task.user, age: begin - task.began }
      if (task.ended === undefined) return { ...base, holdsLock: /shutdown/.test(task.type) }
      if (task.ended > begin) return { ...base, remaining: task.ended - begin, holdsLock: /shutdown/.test(task.type) }
      return {
        ...base,
        duration: task.ended - task.began,
        ...(task.status === undefined || task.status === 'OK' ? {} : { status: 'it failed' }),
      }
    })
}

/** The later tasks whose start was not recorded. PVE started those of root@pam by itself. */
export function tasksWithUnrecordedStart(
  tasks: readonly SeenTask[],
  recordings: readonly Recording[],
  begin: number,
  isGiven: (upid: string) => boolean,
): SeenTask[] {
  const started = new Set(recordings.map(taskStartedBy))
  return tasks
    .filter((task) => task.began >= begin && !started.has(task.upid) && (task.user.includes('!') || isGiven(task.upid)))
    .toSorted((a, b) => a.began - b.began)
}

/** The task that a request was about, if PVE knew it. */
const knownTask = (recording: Recording): string | undefined =>
  recording.status === 200 && !JSON.stringify(dataOf(recording) ?? '').includes('unable to open file - No such file')
    ? taskQueriedBy(recording)
    : undefined

export interface Call {
  readonly method: string
  readonly path: string
  readonly form: JsonFields
}

/** The request that starts such a task, if the task's id is enough to find it. */
export function requestThatStartsTask(task: SeenTask): Call | undefined {
  const machine = /^(?:qm|ha)(start|stop|reset|reboot|shutdown|pause|resume|destroy|template)$/.exec(task.type)?.[1]
  const container = /^vz(start|stop|reboot|shutdown|destroy)$/.exec(task.type)?.[1]
  const action = machine ?? container
  if (action === undefined) return undefined
  const at = `/nodes/${task.node}/${machine === undefined ? 'lxc' : 'qemu'}/${task.id}`
  if (action === 'destroy') return { method: 'DELETE', path: at, form: {} }
  if (action === 'template') return { method: 'POST', path: `${at}/template`, form: {} }
  return {
    method: 'POST',
    path: `${at}/status/${action === 'pause' ? 'suspend' : action}`,
    form: timeoutOf(task, action),
  }
}

function timeoutOf(task: SeenTask, action: string): JsonFields {
  if (action !== 'shutdown' && action !== 'reboot') return {}
  const took = task.ended === undefined ? undefined : task.ended - task.began
  if (took !== undefined && /got timeout|did not stop/.test(task.status ?? ''))
    return took > 55 && took < 65 ? {} : { timeout: took }
  return took !== undefined && took <= 60 ? {} : { timeout: 7200 }
}
