import { screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { loadSshAccessStrings } from '../../../messages/index.ts'
import { renderPage } from '../../../testing/render-page.tsx'
import { SshAccessPage } from './SshAccessPage.tsx'

async function openAsAdministratorOf(cluster: string) {
  await loadSshAccessStrings('en')
  const session = { user: 'mia@pve', mode: 'signed-in', administers: [cluster], ownGuests: [] } as never
  const { requests } = await renderPage(SshAccessPage, {
    path: '/settings/clusters/$cluster/shell',
    state: { session },
  })
  await screen.findByRole('heading', { name: 'SSH access to nodes' })
  return {
    namesPermission: screen.queryByText(/requires Sys.Modify on \/ of this cluster/) !== null,
    readsNodes: requests.some((url) => url.includes('/home/')),
  }
}

test('a user who may not change the cluster sees which permission is missing, and no nodes', async () => {
  expect(await openAsAdministratorOf('office')).toEqual({ namesPermission: true, readsNodes: false })
})

test('the page loads the nodes for an administrator of the cluster', async () => {
  expect(await openAsAdministratorOf('home')).toEqual({ namesPermission: false, readsNodes: true })
})
