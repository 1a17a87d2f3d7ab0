import { expect, type Page } from '@playwright/test'

/** Sends a request as the user of the page, and returns its answer. */
export async function postTo({ request }: Page, path: string, data: object) {
  const response = await request.post(`/api/${path}`, { data, headers: { 'x-steward': '1' }, failOnStatusCode: true })
  return response.json()
}

type SshNode = { node: string; host: string; port: number; seenHostKey: string }

/** Sets up SSH access to one node, without the pages that `channel.e2e.ts` walks through. */
export async function setUpSshAccess(page: Page, cluster: string, name: string): Promise<void> {
  const channel = `clusters/${cluster}/channel`
  const nodeIn = ({ nodes }: { nodes: SshNode[] }) => nodes.find(({ node }) => node === name)
  const { host, port } = nodeIn(await (await page.request.get(`/api/${channel}`)).json()) ?? {}
  expect(host).toBe('127.0.0.1')
  const fingerprint = nodeIn(await postTo(page, `${channel}/${name}`, { host, port }))?.seenHostKey
  await postTo(page, `${channel}/${name}/host-key`, { fingerprint })
  await postTo(page, `${channel}/${name}/prove`, {})
}
