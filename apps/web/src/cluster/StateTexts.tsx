import { useNow } from '../api/index.ts'
import { formatDuration } from '../format/index.ts'
import { useLocale, useT } from '../messages/index.ts'
import { UntrustedText, StatusLabel } from '../ui/index.ts'
import type { StateDisplay } from './guest-state.ts'
import { nodeStateDisplay } from './node-state.ts'
import { useGuestState } from './shutdown/shutdown.ts'
import { taskStateDisplay } from './task-state.ts'
import type { GuestRow, NodeRow, TaskRow } from '@steward/contracts'

function StateLabel({ display, withReason }: { display: StateDisplay; withReason: boolean }) {
  return (
    <StatusLabel mark={display.mark} tone={display.tone}>
      <UntrustedText text={display.word} max={60} />
      {withReason && display.reason !== null && (
        <span className="text-ink-3">
          {' · '}
          <UntrustedText text={display.reason} max={160} />
        </span>
      )}
    </StatusLabel>
  )
}

export function GuestStateText({ guest, withReason = false }: { guest: GuestRow; withReason?: boolean }) {
  return <StateLabel display={useGuestState(guest)} withReason={withReason} />
}

export function NodeStateText({ node, withReason = false }: { node: NodeRow; withReason?: boolean }) {
  return <StateLabel display={nodeStateDisplay(node, useT())} withReason={withReason} />
}

export function TaskStateText({ task, withReason = false }: { task: TaskRow; withReason?: boolean }) {
  return <StateLabel display={taskStateDisplay(task, useT())} withReason={withReason} />
}

export function Uptime({ since }: { since: number | null }) {
  const { locale } = useLocale()
  const now = useNow()
  if (since === null) return <span className="text-ink-3">?</span>
  return <span className="text-ink-2">{formatDuration(now - since, locale)}</span>
}
