import { page } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { isMissingInput } from '../../engine/rule-input.ts'
import { pageEvidence, pageParams } from '../../helpers/web-pages.ts'

const idOf = (tile: string): string => `boards/${tile}`

/** The owner must learn of every outage that the household sees, also of a URL that belongs to no guest. */
export const boardPageDown = defineRule({
  id: 'board-page-down',
  area: 'steward',
  severity: 'warning',
  causedBy: [],
  needs: ['tilePages'],
  atOnce: true,
  onlyInTests: 'a simulated world has no household boards',
  impact: 'outage',
  fix: 'check-tile-page',
  repairs: [page('open-settings', '/settings/boards')],
  check: ({ tilePages }) =>
    tilePages.value
      .filter(({ check, isOff }) => check.state === 'down' && !isOff)
      .map(({ tile, name, url, check }) => ({
        subject: { kind: 'steward', id: idOf(tile) },
        ...(check.since !== null && { began: check.since }),
        params: { target: name, ...pageParams(url, check) },
        evidence: [pageEvidence(url, check)],
      })),
  whenAbsent({ subject, inputs: { tilePages } }) {
    const pages = isMissingInput(tilePages) ? [] : tilePages.value.filter(({ tile }) => idOf(tile) === subject.id)
    if (pages.length === 0 || pages.some(({ isOff }) => isOff)) return 'obsolete'
    return pages.some(({ check }) => check.state === 'starting' || check.state === 'pending') ? 'unchecked' : 'gone'
  },
})
