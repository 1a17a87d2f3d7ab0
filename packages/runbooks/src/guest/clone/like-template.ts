import { baseTemplateVmid, findBootDifference, parseDisks, type ConfigValues } from '@steward/pve-format'
import * as z from 'zod'
import { defineRunbook } from '../../define-runbook.ts'
import type { PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { upgradeWithDefaults } from '../../stored-readings.ts'
import {
  configRunbookBase,
  configPermissions,
  readConfigChange,
  configReadingDefaults,
  type ConfigReadings,
} from '../config/config.ts'
import { noChange } from '../config/config-change.ts'
import { guestTitleParams, Vmid } from '../../shared/guest/read-guest.ts'

const Input = z.object({ vmid: Vmid })

/**
 * Copies the hardware settings of its template to a clone that does not boot, one at a time, so that each can be
 * undone.
 */
export const guestLikeTemplate = defineRunbook<z.infer<typeof Input>, ConfigReadings>({
  ...configRunbookBase<z.infer<typeof Input>>(),
  id: 'guest-like-template',
  permissions: [configPermissions],
  input: Input,
  async read({ vmid }, pve) {
    const source = await templateOf(vmid, pve)
    return readConfigChange(
      vmid,
      (config) => {
        const difference = source && findBootDifference(config, source)
        return { ...noChange, ...(difference && { set: { [difference.option]: difference.wanted } }) }
      },
      pve,
    )
  },
  stored: upgradeWithDefaults(2, configReadingDefaults),
  title: ({ vmid }, { guest }) => say('like.title', guestTitleParams(vmid, guest)),
})

async function templateOf(vmid: number, pve: PveReader): Promise<ConfigValues | null> {
  const guest = await pve.guest.find(vmid)
  if (guest?.kind !== 'qemu') return null
  const { values } = await pve.guest.config(guest)
  const base = parseDisks(values)
    .map(({ volume }) => baseTemplateVmid(volume ?? ''))
    .find((found) => found !== null)
  const template = base === undefined || base === null ? null : await pve.guest.find(base)
  return template && (await pve.guest.config(template)).values
}
