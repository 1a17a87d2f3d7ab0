import { expect, test } from 'vitest'
import { now } from '../testing/samples.ts'
import { readerFor, type Situation } from '../testing/situation.ts'
import { explainAccess } from './explain.ts'
import { describeHolder } from './model/describe.ts'
import { readAccess } from './model/read.ts'
import { inPool, office, withAcl, withUsers } from './testing/situation.ts'

const [mia, token] = ['mia@pve', 'mia@pve!app']
const explain = (holder: string, change: Situation) =>
  explainAccess(holder, '/vms/101', readerFor({ ...office(), ...change }))
const pveAllows = { 'GET /access/permissions': { '/vms/101': { 'VM.Console': 1 } } }

test.each<[string, string, Situation, object]>([
  ['yes why-granted', mia, { ...withAcl('@family /vms PVEVMUser'), ...pveAllows }, { holder: '@family', path: '/vms' }],
  ['no why-no-entry', mia, {}, { holder: mia }],
  [
    'no why-denied',
    mia,
    { ...inPool, ...withAcl(`${mia} /vms/101 PVEVMUser`, '@family /pool NoAccess') },
    { holder: '@family', path: '/pool' },
  ],
  [
    'no why-replaced',
    mia,
    withAcl('@family /vms PVEVMUser', `${mia} /vms PVEAuditor`),
    { role: 'PVEAuditor', otherHolder: '@family' },
  ],
  ['no why-not-inherited', mia, withAcl(`${mia} /vms PVEVMUser 0`), { path: '/vms' }],
  ['no why-not-in-role', mia, withAcl(`${mia} / PVEAuditor`), { names: 'PVEAuditor (/)' }],
  ['no why-separated', token, withAcl(`${mia} /vms PVEVMUser`), { holder: token }],
  ['no user-limits', token, withAcl(`${token} /vms PVEVMUser`), { user: mia }],
  ['unknown differs', mia, pveAllows, { names: 'VM.Console' }],
  ['unknown hidden', mia, { may: () => false }, {}],
])('opening the console: %s', async (expected, holder, change, params) => {
  const found = (await explain(holder, change)).abilities.find(({ label }) => label.key === 'access.can-console')
  expect(`${found?.answer} ${found?.reason.key.replace('access.', '')}`).toBe(expected)
  expect(found?.reason.params ?? {}).toMatchObject(params)
})

test.each<[string, object, string, string | undefined]>([
  [mia, { enable: 0 }, 'access.disabled', 'user-edit'],
  [token, { expire: now - 1 }, 'access.expired', 'user-edit'],
  [token, { tokens: [{ tokenid: 'app', expire: now - 1 }] }, 'access.expired', 'api-token-edit'],
  [mia, { 'totp-locked': 1 }, 'access.why-locked', 'user-unlock'],
  [mia, { 'tfa-locked-until': now + 1 }, 'access.why-locked', 'user-unlock'],
  [mia, { 'tfa-locked-until': now - 1 }, 'access.why-valid', undefined],
  [token, { 'totp-locked': 1 }, 'access.why-token-valid', undefined],
])('signing in as %s with %j: %s', async (holder, settings, key, runbook) => {
  const { reason, repair } = (await explain(holder, withUsers({ [mia]: settings }))).signIn
  expect([reason.key, repair?.runbook]).toEqual([key, runbook])
})

test.each([
  [[], 'none-all'],
  [['/ Boss', '/vms/101 NoAccess'], 'manage-all none-guest'],
  [['/ PVEAuditor', '/vms PVEVMAdmin'], 'see-all manage-guests'],
  [['/vms/101 PVEVMUser', '/vms/102 PVEVMUser', '/pool/family PVEAuditor'], 'see-pool files-guest'],
  [['/vms PVEVMAdmin 0'], 'none-all'],
])('%j in words is %s', async (entries, keys) => {
  const config = await readAccess(readerFor({ ...office(), ...withAcl(...entries.map((entry) => `${mia} ${entry}`)) }))
  expect(
    describeHolder(config, mia, { now, guests: [] })
      .map(({ key }) => key.replace('access.', ''))
      .join(' '),
  ).toBe(keys)
})
