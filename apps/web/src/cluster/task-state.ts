import type { TaskRow } from '@steward/contracts'
import type { T } from '../messages/index.ts'
import type { StateDisplay } from './guest-state.ts'

const drawn = {
  running: { mark: 'busy', tone: 'plain' },
  ok: { mark: 'ok', tone: 'plain' },
  warnings: { mark: 'warn', tone: 'warn' },
  failed: { mark: 'critical', tone: 'critical' },
  unknown: { mark: 'unknown', tone: 'unknown' },
} as const

/** How a task's state is displayed. `reason` is PVE's exit message, which is untrusted: show it with `<UntrustedText>`. */
export function taskStateDisplay(task: Pick<TaskRow, 'state' | 'exit' | 'unconfirmed'>, t: T): StateDisplay {
  if (task.unconfirmed) return { mark: 'unknown', tone: 'unknown', word: t('facts:taskUnconfirmed'), reason: null }
  return { ...drawn[task.state], word: t(`facts:task-${task.state}`), reason: task.state === 'ok' ? null : task.exit }
}
