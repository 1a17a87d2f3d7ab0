import { routes } from '@steward/contracts'
import Fastify from 'fastify'
import { expect, test } from 'vitest'
import { installReplyTexts, localeOfHeader } from './reply-texts.ts'

test.each([
  [undefined, 'en'],
  ['*', 'en'],
  ['de, zh-TW;q=0.8, en;q=0.5', 'zh-CN'],
  ['en;q=0.1,ZH_cn', 'zh-CN'],
  ['zh;q=0', 'en'],
])('Accept-Language %s selects %s', (header, locale) => {
  expect(localeOfHeader(header)).toBe(locale)
})

const problem = { rule: 'node-offline', params: { node: 'birch' } }
const findings = Buffer.from(JSON.stringify({ rows: [problem] }))
const plan = {
  title: { key: 'delete.title', params: { name: '\u001b[2Ja\n{{name}} $t(field.node)' } },
  input: { key: 'delete.title' },
  checks: [{ says: { key: 'safety.problem', params: { rule: problem.rule } }, problem }],
  missing: [{ path: '/vms/101', privilege: 'VM.Allocate' }],
}
const app = Fastify()
installReplyTexts(app)
app.get(routes.listFindings.path, (_, reply) => reply.type('application/json').send(findings))
app.post(routes.planRun.path, () => plan)
const readFindings = (headers: Record<string, string>) => app.inject({ url: '/api/clusters/a/findings', headers })

test('a cached list is sent in each client’s language, and unchanged to the web app', async () => {
  expect((await readFindings({})).json().rows[0].text).toMatch(/birch is offline/)
  const chinese = await readFindings({ 'accept-language': 'zh-CN' })
  expect(chinese.json().rows[0].text).toMatch(/birch.*离线/)
  expect(chinese.headers).toMatchObject({ vary: 'accept-language, x-steward', 'content-language': 'zh-CN' })
  expect((await readFindings({ 'x-steward': 'used' })).body).toBe(findings.toString())
})

test('a plan gets sentences in which names stay plain text, and its input is left alone', async () => {
  const { title, input, checks, missing } = (
    await app.inject({ method: 'POST', url: '/api/clusters/a/runs/plan' })
  ).json()
  expect(title.text).toMatch(/^\w+ a \{\{name\}\} \$t\(field\.node\)$/)
  expect(checks[0].says.text).toMatch(/^Open problem: .*birch is offline/)
  expect(missing[0].text).toBe('The permission VM.Allocate on /vms/101 is required')
  expect(input).toEqual({ key: 'delete.title' })
  expect(plan.title).not.toHaveProperty('text')
})
