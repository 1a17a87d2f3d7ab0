import { someOf, type Area, type AreaContext } from './area.ts'

const readSids = async ({ pve }: AreaContext) =>
  (await pve.get('/cluster/ha/resources')).map(({ sid }) => sid).toSorted()
const anyResource = async (context: AreaContext) => ({ sid: context.draw.one(await readSids(context)) })
const placement = ({ draw, world }: AreaContext) => ({
  nodes: someOf(draw, world.nodes).map(({ name }) => name),
  strict: draw.chance(0.5),
})

export const ha: Area = {
  extend: (random) => (random.world.nodes.length === 3 && random.world.guests.length > 2 ? random : null),
  inputs: {
    'ha-create': ({ draw, world }) => ({ vmid: draw.one(world.guests).vmid }),
    'guest-ha': ({ draw, world }) => ({ vmid: draw.one(world.guests).vmid, managed: draw.chance(0.8) }),
    'ha-group-create': (context) => ({ group: 'main', ...placement(context) }),
    async 'ha-rule-create'(context) {
      const vmids = someOf(context.draw, await readSids(context)).map((sid) => Number(sid.slice(3)))
      const keep = context.draw.one(['nodes', 'together', 'apart'])
      return { rule: 'main', vmids, keep, ...(keep === 'nodes' && placement(context)) }
    },
    'ha-edit': async (context) => ({
      ...(await anyResource(context)),
      ...(context.draw.chance(0.5)
        ? { group: 'main', usesGroups: true }
        : { state: context.draw.one(['started', 'stopped', 'disabled', 'ignored']) }),
    }),
    'ha-group-edit': (context) => ({ group: 'main', ...placement(context) }),
    'ha-disarm': ({ draw }) => ({ mode: draw.one(['freeze', 'ignore']) }),
    'ha-rule-edit': (context) => ({
      rule: 'main',
      enabled: context.draw.chance(0.7),
      ...(context.draw.chance(0.5) && placement(context)),
    }),
    'ha-arm': () => ({}),
    'ha-remove': anyResource,
    'ha-rule-remove': () => ({ rule: 'main' }),
    'ha-group-remove': () => ({ group: 'main' }),
  },
  // The general promises cover downtime, once HA's manager has moved and stopped what it is going to.
  settleSec: 300,
}
