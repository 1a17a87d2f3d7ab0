import type { RunCheck } from '@steward/contracts'
import * as z from 'zod'
import { pveshAct } from '../acts.ts'
import { block, defineRunbook, listChecks, noImpact, inform, warn } from '../define-runbook.ts'
import { secret, text } from '../form/fields.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import type { Step } from '../step.ts'
import { networkAccessPermissions, mayDownloadAt } from '../storage/download-permission.ts'
import { text as joined } from '../text.ts'

const Input = z.object({
  url: text({
    label: 'notify.url',
    help: 'notify.url-why',
    max: 500,
    pattern: /^https?:\/\/[^\s/{}]+\/[^\s{}]*$/,
    rule: say('notify.url-rule'),
  }),
  /** The webhook's key in base64, as PVE requires. Steward supplies it to the plan. */
  key: secret({ shown: () => false }).optional(),
})
type Input = z.infer<typeof Input>
type Readings = {
  quorate: boolean | null
  /** The address in PVE's existing target of this name. */
  before: string | null
  matcher: readonly string[] | null
  /** The command that makes a node trust the certificate at this address; null: it is not one of Steward's own. */
  trust: string | null
  /** The user may let PVE send requests to other servers. */
  mayFetch: boolean
}

/** Name of both the target and the matcher that uses it: PVE has separate lists for them. */
const target = 'steward'
const matcher = 'steward-all'

/**
 * PVE requires texts in base64, and fills in its own template language: `{"title":{{ json title }},"message":{{ json
 * message }},"severity":{{ json severity }},"timestamp":{{ json timestamp }},"fields":{{ json fields }}}`. Its `json`
 * function escapes the values, so that none can end a text early.
 */
const body =
  'eyJ0aXRsZSI6e3sganNvbiB0aXRsZSB9fSwibWVzc2FnZSI6e3sganNvbiBtZXNzYWdlIH19LCJzZXZlcml0eSI6e3sganNvbiBzZXZlcml0eSB9fSwidGltZXN0YW1wIjp7eyBqc29uIHRpbWVzdGFtcCB9fSwiZmllbGRzIjp7eyBqc29uIGZpZWxkcyB9fX0='
/** `{{ secrets.key }}`: the key is one of PVE's secrets, which only root can read on a node. */
const header = 'name=X-Steward,value=e3sgc2VjcmV0cy5rZXkgfX0='

const hookIn = async (pve: PveReader) =>
  (await pve.get('/cluster/notifications/endpoints/webhook')).find(({ name }) => name === target)

async function targetsIn(pve: PveReader): Promise<readonly string[] | null> {
  const found = (await pve.get('/cluster/notifications/matchers')).find(({ name }) => name === matcher)
  return found ? (found.target ?? []) : null
}

/** Makes PVE send its own notifications (failed backups, fencing, mails to root …) to Steward. */
export const pveNotifications = defineRunbook<Input, Readings>({
  id: 'pve-notifications',
  input: Input,
  form: { title: 'notify.title' },
  subject: () => ({ kind: 'cluster', id: 'notifications' }),
  async read({ url }, pve) {
    const [quorate, hook, targets] = await Promise.all([pve.cluster.quorate(), hookIn(pve), targetsIn(pve)])
    const trust = url.startsWith('https:') ? pve.trustFor(url) : null
    return { quorate, before: hook?.url ?? null, matcher: targets, trust, mayFetch: mayDownloadAt(pve, '/') }
  },
  title: () => say('notify.title'),
  checks: checksOf,
  steps: (input, readings) => [targetStep(input, readings), matcherStep(readings), testStep],
  impact: () => ({ ...noImpact, says: say('notify.costs') }),
  permissions: [
    { privilege: 'Mapping.Modify', on: '/mapping/notifications' },

    (_, { mayFetch }) => networkAccessPermissions('/', mayFetch),
  ],
})

function checksOf({ url }: Input, readings: Readings): RunCheck[] {
  const { before } = readings
  const isLoopback = /^https?:\/\/(localhost|127\.|\[::1\])/.test(url)
  return listChecks(
    quorateCheck(readings),
    isLoopback && warn('loopback', say('notify.loopback')),
    readings.trust
      ? { ...warn('certificate', say('notify.trust')), command: readings.trust }
      : url.startsWith('https:') && inform('certificate', say('notify.certificate')),
    before !== null && before !== url && warn('before', say('notify.before', { url: before })),
    readings.matcher !== null && !readings.matcher.includes(target) && block('matcher', say('notify.taken')),
  )
}

function targetStep({ url, key }: Input, { before }: Readings): Step {
  const settings = { url, method: 'post', header, body, secret: key ? joined`name=key,value=${key}` : '' }
  return {
    id: 'target',
    title: say('notify.target'),
    act:
      before === null
        ? pveshAct('POST /cluster/notifications/endpoints/webhook', {
            parameters: { name: target, ...settings, comment: 'Steward' },
          })
        : pveshAct('PUT /cluster/notifications/endpoints/webhook/{name}', {
            path: { name: target },
            parameters: settings,
          }),
    // A key cannot be read back, so an existing one is always replaced.
    isAlreadyDone: async (pve) => before === null && (await hookIn(pve))?.url === url,
    async verify(pve) {
      const now = await hookIn(pve)
      return now?.url === url && now.disable !== 1 ? null : say('notify.target-missing')
    },
    undo:
      before === null
        ? {
            says: say('notify.undo'),
            act: () => pveshAct('DELETE /cluster/notifications/endpoints/webhook/{name}', { path: { name: target } }),
            verify: async (pve) => ((await hookIn(pve)) ? say('notify.still') : null),
          }
        : { notPossible: say('notify.undo-not') },
  }
}

function matcherStep({ matcher: before }: Readings): Step {
  return {
    id: 'matcher',
    title: say('notify.matcher'),
    act: pveshAct('POST /cluster/notifications/matchers', {
      parameters: { name: matcher, target, comment: 'Steward' },
    }),
    isAlreadyDone: async (pve) => (await targetsIn(pve)) !== null,
    verify: async (pve) => ((await targetsIn(pve))?.includes(target) ? null : say('notify.matcher-missing')),
    undo:
      before === null
        ? {
            says: say('notify.undo-matcher'),
            act: () => pveshAct('DELETE /cluster/notifications/matchers/{name}', { path: { name: matcher } }),
            verify: async (pve) => ((await targetsIn(pve)) ? say('notify.still') : null),
          }
        : 'nothing-to-undo',
  }
}

/** PVE sends the test notification before it responds, and reports the reason if it does not arrive. */
const testStep: Step = {
  id: 'test',
  title: say('notify.test'),
  act: pveshAct('POST /cluster/notifications/targets/{name}/test', { path: { name: target } }),
  // Only PVE's response verifies the test; a second test does no harm.
  provenByTask: true,
  verify: async () => null,
  undo: 'nothing-to-undo',
}
