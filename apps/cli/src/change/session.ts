import type { TranslatableMessage } from '@steward/contracts'
import type { Client } from './client.ts'
import { NoResponse } from './exit-status.ts'
import type { Translate } from './strings.ts'
import type { Terminal } from './terminal.ts'

/** What a command needs to change one cluster. */
export type Session = {
  url: string
  cluster: string
  /** Takes paths below the cluster's. */
  api: Client
  terminal: Terminal
  t: Translate
  clock: { monotonic(): number; sleep(ms: number): Promise<void> }
}

export const textOf = ({ text, key }: TranslatableMessage): string => text ?? key

/** Long enough for a restart or an update of Steward. */
const reconnectMs = 120_000

/** Only for requests that are safe to repeat. */
export async function withReconnect<Reply>(
  { clock, terminal, t }: Session,
  request: () => Promise<Reply>,
): Promise<Reply> {
  let deadline: number | undefined
  for (;;) {
    try {
      return await request()
    } catch (error) {
      if (!(error instanceof NoResponse)) throw error
      if (deadline === undefined) terminal.warn(t('reconnecting'))
      deadline ??= clock.monotonic() + reconnectMs
      if (clock.monotonic() >= deadline) throw error
      await clock.sleep(3000)
    }
  }
}
