import type { ChannelNode, ChannelReply } from '@steward/contracts'

/** The props shared by all steps of setting up a node's SSH access. */
export type StepProps = {
  cluster: string
  node: ChannelNode
  commands: ChannelReply
  /** The user has to act on this step now. */
  isNow: boolean
  /** Called after a change, which may have removed the focused element. */
  onDone: () => void
}
