import { enableStorage } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { isMissingInput, type RuleInputs } from '../../engine/rule-input.ts'
import { disksOf } from '../../helpers/guest-config.ts'
import { guestParams } from '../../helpers/guests.ts'

/** A disabled storage is missing from all lists, and guests with a disk or an ISO image on it cannot start. */
export const storageDisabledInUse = defineRule({
  id: 'storage-disabled-in-use',
  area: 'storage',
  severity: 'warning',
  causedBy: ['storage-access'],
  effects: { warns: ['starts-guest'], scope: 'storage' },
  needs: ['storageConfig', 'guests', 'guestConfigs'],
  wants: ['storages'],
  fix: 'enable-storage',
  repairs: [enableStorage],
  alsoRepairedBy: ['storage-edit', 'storage-remove', 'settings-put-back', 'guest-repair-start'],
  check: ({ storageConfig, guests, guestConfigs, storages }) =>
    storageConfig.value
      .filter(({ storage, disable }) => disable === 1 && !isListedSince(storageConfig.readAt, storage, storages))
      .flatMap((storage) => {
        const users = guests.value.filter((guest) => {
          const config = guestConfigs.read.get(guest.id)
          return (
            config !== undefined &&
            disksOf(config.value).some((disk) => disk.storage === storage.storage && disk.role !== 'unused')
          )
        })
        const [first] = users
        if (!first) return []
        return [
          {
            subject: { kind: 'storage' as const, id: storage.storage },
            params: { storage: storage.storage, count: users.length, first: guestParams(first).guest },
            evidence: [evidenceFrom(storageConfig, `disable of ${storage.storage}`, storage.disable)],
          },
        ]
      }),
})

/** The settings are read rarely, and enabling a storage leaves no task. */
const isListedSince = (since: number, name: string, storages: RuleInputs['storages']): boolean =>
  !isMissingInput(storages) && storages.readAt > since && storages.value.some(({ storage }) => storage === name)
