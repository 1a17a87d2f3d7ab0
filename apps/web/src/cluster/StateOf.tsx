import { useNow } from '../api/index.ts'
import { formatDuration } from '../format/index.ts'
import { useSpeech, useT } from '../messages/index.ts'
import { Quote, State } from '../ui/index.ts'
import type { StateWords } from './guest-state.ts'
import { nodeState } from './node-state.ts'
import { useGuestState } from './shutdown.ts'
import { taskState } from './task-state.ts'
import type { GuestRow, NodeRow, TaskRow } from '@steward/contracts'

function StateLabel({ display, withReason }: { display: StateWords; withReason: boolean }) {
  return (
    <State mark={display.mark} tone={display.tone}>
      <Quote text={display.word} max={60} />
      {withReason && display.reason !== null && (
        <span className="text-ink-3">
          {' · '}
          <Quote text={display.reason} max={160} />
        </span>
      )}
    </State>
  )
}

export function GuestStateText({ guest, withReason = false }: { guest: GuestRow; withReason?: boolean }) {
  return <StateLabel display={useGuestState(guest)} withReason={withReason} />
}

export function NodeStateText({ node, withReason = false }: { node: NodeRow; withReason?: boolean }) {
  return <StateLabel display={nodeState(node, useT())} withReason={withReason} />
}

export function TaskStateText({ task, withReason = false }: { task: TaskRow; withReason?: boolean }) {
  return <StateLabel display={taskState(task, useT())} withReason={withReason} />
}

export function UpFor({ since }: { since: number | null }) {
  const { locale } = useSpeech()
  const now = useNow()
  if (since === null) return <span className="text-ink-3">?</span>
  return <span className="text-ink-2">{formatDuration(now - since, locale)}</span>
}
