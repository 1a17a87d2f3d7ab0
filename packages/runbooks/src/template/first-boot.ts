import type { RunCheck } from '@steward/contracts'
import { findImage } from '@steward/images'
import { installsAgentAtBoot } from '@steward/pve-format'
import type { CustomSettings } from '../cloud-init/fields.ts'
import { ok, warn } from '../define-runbook.ts'
import { say } from '../say.ts'

type Settings = CustomSettings & { image: string; cicustom?: string | undefined }

/** A custom image counts as one with cloud-init. */
export const runsCloudInit = (id: string): boolean => id !== '' && findImage(id)?.trouble !== 'ignition'

export const canInstallAgent = (id: string): boolean => runsCloudInit(id) && !findImage(id)?.agent

/** Whether a template with these settings installs the agent at the first boot of each clone. */
export const installsAgent = ({ image, agent, cicustom }: Settings): boolean =>
  cicustom === undefined ? agent && canInstallAgent(image) : installsAgentAtBoot({ cicustom })

/** The settings that go into a new file. A template that takes over existing files gets none. */
export const snippetSettingsOf = (input: Settings): CustomSettings =>
  input.cicustom === undefined && runsCloudInit(input.image)
    ? { ...input, agent: installsAgent(input) }
    : { agent: false }

export function agentChecks(input: Settings): RunCheck[] {
  if (installsAgent(input)) return [ok('agent', say('template.agent-installs'))]
  return findImage(input.image)?.agent === false
    ? [{ ...warn('agent', say('template.agent-none')), advisory: true }]
    : []
}
