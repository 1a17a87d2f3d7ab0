import { screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { clusterChoice, renderPage } from '../../testing/render-page.tsx'
import { AllClustersPage } from './AllClustersPage.tsx'

const open = (...ids: string[]) =>
  renderPage(AllClustersPage, { path: '/clusters', state: { clusters: ids.map(clusterChoice) } })

test('with one cluster, the page of all clusters leads to the start page', async () => {
  const { router } = await open('home')
  await expect.poll(() => router.state.location.pathname).toBe('/')
})

test('with two clusters, the page of all clusters does not redirect', async () => {
  const { router } = await open('home', 'office')
  await screen.findByRole('heading', { name: 'All clusters' })
  expect(router.state.location.pathname).toBe('/clusters')
})
