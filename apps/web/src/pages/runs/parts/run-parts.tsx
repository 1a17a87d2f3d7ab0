import type { ByRunbook, RunReply } from '@steward/contracts'
import { type ComponentType, lazy, type ReactNode } from 'react'
import type { T } from '../../../messages/index.ts'
import { ForceStop, TestTokenSetUp } from '../../../runs/index.ts'

const UpdateOfRun = lazy(async () => ({ default: (await import('../../guest-updates/index.ts')).UpdateOfRun }))

type RunParts = {
  /** Below its progress, until it has finished. */
  whileActive?: (run: RunReply) => ReactNode
  /** With its result. */
  report?: (run: RunReply) => ReactNode
  /** Added to what a cancel would do. */
  cancelNote?: (t: T) => string
  /** Creates the token that it runs with, if that is lost. */
  TokenSetUp?: ComponentType
  /** Its suggestions are possible, but not expected. */
  isNextOptional?: true
  /** As a suggestion, it is never the goal of creating a guest. */
  isTidyingUp?: true
  /** Its new guest has the original's name and duties, so a removal would be mistaken for the original's. */
  replacesGuest?: true
  /** Its result leads to the usage of its storage or node, not to their files. */
  leadsToUsage?: true
}

const cancelsUpdate = (t: T) => t('run:cancelUpdate')

/** What single runbooks add to the general page of a run. */
export const runParts: ByRunbook<RunParts> = {
  'application-update': { cancelNote: cancelsUpdate },
  'container-unprivileged': { replacesGuest: true },
  'free-space': { leadsToUsage: true },
  'guest-power': { whileActive: ({ subject }) => <ForceStop guest={subject.id} /> },
  'guest-update': {
    cancelNote: cancelsUpdate,
    report: ({ id, subject }) => <UpdateOfRun vmid={subject.id} run={id} />,
  },
  'restore-test': { TokenSetUp: TestTokenSetUp },
  'save-point': { isNextOptional: true },
  'storage-file-delete': { isTidyingUp: true },
}
