import type { Locale } from '@steward/messages'
import { loadStartupStrings } from '../../messages/index.ts'
import type { ActionContext } from '../action.ts'
import { guestActionDefinitions } from '../guest-action-definitions.ts'

/** An administrator's view of a cluster without problems. */
export const testContext = async (locale: Locale): Promise<ActionContext> => ({
  t: await loadStartupStrings(locale),
  cluster: 'lab',
  offered: new Set([...guestActionDefinitions.flatMap(({ runbook }) => runbook ?? []), 'node-power', 'vm-create']),
  isSignedIn: true,
  hasOwnGuests: false,
  mayOpenConsole: true,
  mayOpenShell: true,
  nodes: [],
  storages: [],
  findingsOf: () => [],
  isShutdownOverdue: () => false,
  pvePage: () => ({ url: 'https://pve.test:8006/' }),
})
