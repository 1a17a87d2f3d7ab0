import type { ConfigValues } from '@steward/pve-format'
import { regenerateCloudInitStep } from './cloud-init.ts'
import { writeConfigAct } from './config-change.ts'
import type { GuestNow, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { Step } from '../../step.ts'
import { agentFile } from '../../cloud-init/snippet-file.ts'

export const hasOnlyAgentFile = ({ cicustom = '' }: ConfigValues): boolean =>
  !cicustom.includes(',') && cicustom.endsWith(`:snippets/${agentFile.name}`)

/**
 * Once the agent is installed, its file would only keep the guest from starting on other nodes. Vendor data is no part
 * of the instance ID, so cloud-init does not start over.
 */
export function detachAgentFileSteps(guest: GuestNow): Step[] {
  const isDetached = async (pve: PveReader) => !('cicustom' in (await pve.guest.config(guest)).values)
  const shared = { optional: true, undo: 'nothing-to-undo' } as const
  return [
    {
      ...shared,
      id: 'detach',
      title: say('snippet.detach'),
      act: writeConfigAct(guest, { cicustom: null }, null),
      isNeeded: async (pve) =>
        hasOnlyAgentFile((await pve.guest.config(guest)).values) && Boolean((await pve.guest.addresses(guest))?.length),
      verify: async (pve) => ((await isDetached(pve)) ? null : say('config.not-so', { keys: 'cicustom' })),
    },
    { ...regenerateCloudInitStep(guest), ...shared, isNeeded: isDetached },
  ]
}
