import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { onlineNodesOf } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'
import { pveReleases } from '../../helpers/pve-releases.ts'

/** Reports one problem per PVE release rather than per node, because all nodes are upgraded together. */
export const nodeVersionEndOfLife = defineRule({
  id: 'node-version-end-of-life',
  area: 'version',
  severity: 'warning',
  impact: 'advice',
  causedBy: [],
  effects: { optOut: { from: 'dependents', reason: 'an old release works as before' } },
  needs: ['nodes'],
  settings: { ahead: { unit: 'days', home: 60, production: 180, min: 0, max: 730 } },
  lasting: true,
  fix: 'upgrade-release',
  repairs: { manual: 'a major upgrade asks questions at the console' },
  learnMore: 'https://pve.proxmox.com/pve-docs/chapter-pve-faq.html',
  check: ({ nodes }, { now, settings }) =>
    pveReleases.flatMap(({ major, endsAt, ends }) => {
      const on = onlineNodesOf(nodes).filter((node) => node.version?.split('.')[0] === String(major))
      const days = Math.floor((endsAt - now) / 86_400)
      if (on.length === 0 || days > settings.ahead) return []
      return [
        {
          subject: { kind: 'cluster' as const, id: `release-${major}` },
          severity: now >= endsAt ? ('warning' as const) : ('notice' as const),
          params: {
            release: major,
            ends,
            nodes: joinSorted(on.map((node) => node.name)),
            ...(now >= endsAt && { context: 'ended' }),
          },
          evidence: on.map((node) =>
            evidenceFrom({ call: `GET /nodes/${node.name}/status`, readAt: nodes.readAt }, 'pveversion', node.version),
          ),
        },
      ]
    }),
})
