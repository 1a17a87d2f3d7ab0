/** A line of a node's journal. Any program on the node can write it, so it is untrusted input. */
export type LogLine = {
  /** Unix seconds. Null for a separator such as `-- Reboot --`, and for the continuation of a message. */
  at: number | null
  /** The program and its process id, such as `pvedaemon[1101]`. */
  source: string
  text: string
}

export type NodeLogReply = {
  /** Oldest first. */
  lines: LogLine[]
  /** The `page` before these lines. Null at the beginning, and in the reply for a later page. */
  earlier: string | null
  /** The `page` after these lines. Null in the reply for an earlier page, and if the journal is empty at that time. */
  later: string | null
  /** Whether the later page already has lines. */
  hasLater: boolean
}
