import { page } from '@steward/causes/repairs'
import { unguardedShares, wholeSharesAt } from '@steward/verdicts/attachments'
import { defineRule } from '../../engine/define-rule.ts'
import { guestMatch } from '../../helpers/inspected-guests.ts'
import { scanContainers } from '../../helpers/scan-configs.ts'

const withWholeShare = scanContainers(({ values }) =>
  Object.values(values).some((line) => line.startsWith(wholeSharesAt)) ? values : null,
)

/** A NAS that answers but refuses the mount leaves an empty directory in the node's memory, which PVE binds. */
export const containerStartsWithoutShare = defineRule({
  id: 'container-starts-without-share',
  area: 'guest',
  severity: 'warning',
  impact: 'risk',
  causedBy: [],
  needs: ['guests', 'guestConfigs', 'storageConfig'],
  onlyInTests: 'no scenario has a share that was attached without the check',
  fix: 'attach-share-again',
  repairs: [page('attach-it-again', 'guests/{{vmid}}/attach?replace={{key}}', 'guest-attach')],
  check: (inputs) =>
    withWholeShare(inputs).flatMap(({ item, held }) =>
      unguardedShares(held, inputs.storageConfig.value)
        .slice(0, 1)
        .map(({ key, path, source }) => guestMatch(item, [key], { params: { key, path: path ?? source } })),
    ),
})
