import {
  type AnyRoute,
  createRootRoute,
  createRoute,
  createRouter,
  lazyRouteComponent,
  notFound,
  redirect,
} from '@tanstack/react-router'
import type { ReactNode } from 'react'
import {
  setReasonStringsLoader,
  handlePageChange,
  onSignedOut,
  basePath,
  readSession,
  refreshSession,
  resumeAfterSignIn,
} from './api/index.ts'
import { currentCluster, prefetchClusterLists, rememberCluster } from './cluster/index.ts'
import { withPageStrings } from './messages/index.ts'
import { rememberLastPage, rememberPreviousPage, paths, resumeLastPage, search } from './routes/index.ts'
import { KnownCluster, NotFoundPage, PageErrorBoundary, RootLayout } from './shell/index.ts'

const root = createRootRoute({
  component: RootLayout,
  errorComponent: PageErrorBoundary,
  notFoundComponent: NotFoundPage,
})

/** All pages that need a sign-in. After it, users return to the URL that they requested. */
const inside = createRoute({
  getParentRoute: () => root,
  id: 'inside',
  beforeLoad: async ({ location }) => {
    const state = await readSession()
    if (state.session) return
    if (state.setup !== 'done') throw redirect(paths.setup())
    throw redirect(paths.signIn(location.pathname === '/' ? {} : { from: location.href }))
  },
  component: lazyRouteComponent(() => import('./shell/Shell.tsx'), 'Shell'),
})

const home = createRoute({
  getParentRoute: () => inside,
  path: '/',
  beforeLoad: async () => {
    const cluster = currentCluster((await readSession()).clusters)
    throw redirect(cluster === null ? paths.addCluster() : paths.overview(cluster))
  },
})

/** Pages that are of no use without permission to see the cluster itself. */
const clusterPlaces = new Set(['', 'nodes', 'storage', 'cluster', 'findings', 'rules', 'history', 'updates', 'backups'])

const cluster = createRoute({
  getParentRoute: () => inside,
  path: 'c/$cluster',
  beforeLoad: async ({ params, location }) => {
    const { session, clusters } = await readSession()
    if (!clusters.some(({ id }) => id === params.cluster)) return
    // A session has one ticket per cluster, so this cluster may still need its own sign-in.
    const wantsTicket = session?.mode === 'signed-in' && !session.clusters.includes(params.cluster)
    if (wantsTicket) throw redirect(paths.signIn({ cluster: params.cluster, from: location.href }))
    rememberCluster(params.cluster)
    // Users who only see their own guests have no use for nodes, quorum and storages.
    const [, , , place = ''] = location.pathname.split('/')
    const isOwn = session?.ownGuests.includes(params.cluster) ?? false
    const isDetail = location.pathname.split('/').length > 4
    if (isOwn && (clusterPlaces.has(place) || (place === 'guests' && !isDetail)))
      throw redirect(paths.ownGuests(params.cluster))
    if (!isOwn && place === 'mine') throw redirect(paths.overview(params.cluster))
  },
  component: KnownCluster,
})

type Validate = (search: Record<string, unknown>) => object

/** Defines pages below a route. Their code and strings are loaded when they are first opened. */
const pagesOf =
  <Parent extends AnyRoute>(parent: Parent) =>
  <const Path extends string, Name extends string, Search extends Validate | undefined = undefined>(
    path: Path,
    load: () => Promise<Record<Name, () => ReactNode>>,
    name: Name,
    validateSearch?: Search,
  ) =>
    createRoute({
      getParentRoute: () => parent,
      path,
      validateSearch,
      component: lazyRouteComponent(withPageStrings(load), name),
    })
const clusterPage = pagesOf(cluster)
const page = pagesOf(inside)
const openPage = pagesOf(root)

const overview = createRoute({
  getParentRoute: () => cluster,
  path: '/',
  loader: ({ params }) => prefetchClusterLists(params.cluster),
  component: lazyRouteComponent(() => import('./pages/overview/OverviewPage.tsx'), 'OverviewPage'),
})

const loadGuestPage = () => import('./pages/guests/GuestPage.tsx')
const guest = createRoute({
  getParentRoute: () => cluster,
  path: 'guests/$vmid/{-$tab}',
  validateSearch: search.guestSearch,
  loader: ({ params }) =>
    void loadGuestPage().then(
      (found) => found.prefetchGuestPage(params.cluster, params.vmid, params.tab),
      () => null,
    ),
  component: lazyRouteComponent(withPageStrings(loadGuestPage), 'GuestPage'),
})

const clusterPages = [
  overview,
  clusterPage('mine', () => import('./pages/guests/OwnGuestsPage.tsx'), 'OwnGuestsPage'),
  clusterPage('guests', () => import('./pages/guests/GuestsPage.tsx'), 'GuestsPage', search.guestsSearch),
  guest,
  clusterPage(
    'guests/$vmid/diagnose',
    () => import('./pages/guests/diagnose/DiagnosePage.tsx'),
    'DiagnosePage',
    search.diagnoseSearch,
  ),
  clusterPage(
    'guests/$vmid/attach',
    () => import('./pages/guests/attach/AttachPage.tsx'),
    'AttachPage',
    search.attachSearch,
  ),
  clusterPage(
    'guests/$vmid/console',
    () => import('./pages/console/ConsolePage.tsx'),
    'GuestConsolePage',
    search.consoleSearch,
  ),
  clusterPage(
    'nodes/$node/shell',
    () => import('./pages/console/ConsolePage.tsx'),
    'NodeShellPage',
    search.consoleSearch,
  ),
  clusterPage('guests/templates', () => import('./pages/templates/TemplatesPage.tsx'), 'TemplatesPage'),
  clusterPage('nodes', () => import('./pages/nodes/NodesPage.tsx'), 'NodesPage', search.nodesSearch),
  clusterPage('nodes/$node/recovery', () => import('./pages/recovery/RecoveryPage.tsx'), 'RecoveryPage'),
  clusterPage('nodes/$node/rebuild', () => import('./pages/runs/rebuild/RebuildPage.tsx'), 'RebuildPage'),
  clusterPage('nodes/$node/{-$tab}', () => import('./pages/nodes/NodePage.tsx'), 'NodePage', search.nodeSearch),
  clusterPage('storage', () => import('./pages/storage/StoragesPage.tsx'), 'StoragesPage', search.storageSearch),
  clusterPage(
    'storage/$node/$storage/{-$tab}',
    () => import('./pages/storage/StoragePage.tsx'),
    'StoragePage',
    search.storageContentSearch,
  ),
  clusterPage('cluster/{-$tab}', () => import('./pages/cluster/ClusterPage.tsx'), 'ClusterPage'),
  clusterPage('backups/{-$tab}', () => import('./pages/backups/BackupsPage.tsx'), 'BackupsPage', search.backupsSearch),
  clusterPage('schedules', () => import('./pages/schedules/SchedulesPage.tsx'), 'SchedulesPage'),
  clusterPage(
    'schedules/edit',
    () => import('./pages/schedules/ScheduleFormPage.tsx'),
    'ScheduleFormPage',
    search.scheduleSearch,
  ),
  clusterPage('ssh-access', () => import('./pages/settings/shell/SshAccessPage.tsx'), 'SshAccessPage'),
  clusterPage('finish-update', () => import('./pages/finish-update/FinishUpdatePage.tsx'), 'FinishUpdatePage'),
  clusterPage('welcome', () => import('./pages/setup/WelcomePage.tsx'), 'WelcomePage'),
  clusterPage(
    'backups/setup',
    () => import('./pages/first-backup/FirstBackupPage.tsx'),
    'FirstBackupPage',
    search.firstBackupSearch,
  ),
  clusterPage(
    'backup-files',
    () => import('./pages/backup-files/BackupFilesPage.tsx'),
    'BackupFilesPage',
    search.backupFilesSearch,
  ),
  clusterPage('history', () => import('./pages/history/HistoryPage.tsx'), 'HistoryPage', search.historySearch),
  clusterPage(
    'versions',
    () => import('./pages/versions/AllVersionsPage.tsx'),
    'AllVersionsPage',
    search.versionsSearch,
  ),
  clusterPage('versions/$of', () => import('./pages/versions/VersionsPage.tsx'), 'VersionsPage', search.versionsSearch),
  clusterPage('updates/{-$tab}', () => import('./pages/updates/UpdatesPage.tsx'), 'UpdatesPage'),
  clusterPage('activity', () => import('./pages/activity/ActivityPage.tsx'), 'ActivityPage', search.activitySearch),
  clusterPage('findings', () => import('./pages/findings/FindingsPage.tsx'), 'FindingsPage', search.findingsSearch),
  clusterPage('rules', () => import('./pages/findings/rules/RulesPage.tsx'), 'RulesPage'),
  clusterPage('activity/$upid', () => import('./pages/activity/TaskPage.tsx'), 'TaskPage'),
  clusterPage('permissions', () => import('./pages/permissions/PermissionsPage.tsx'), 'PermissionsPage'),
  clusterPage('runs', () => import('./pages/runs/RunsPage.tsx'), 'RunsPage', search.runsSearch),
  clusterPage('runs/new', () => import('./pages/runs/PlanPage.tsx'), 'PlanPage', search.planSearch),
  clusterPage('runs/ask', () => import('./pages/runs/RunFormPage.tsx'), 'RunFormPage', search.runFormSearch),
  clusterPage('runs/$run', () => import('./pages/runs/RunPage.tsx'), 'RunPage'),
] as const

/** For developers of pages: only the demo and the development server have it. */
const kit = createRoute({
  getParentRoute: () => inside,
  path: 'kit',
  beforeLoad: async () => {
    if (!import.meta.env.DEV && (await readSession()).demo === null) throw notFound()
  },
  component: lazyRouteComponent(
    withPageStrings(() => import('./pages/kit/KitPage.tsx')),
    'KitPage',
  ),
})

const pages = [
  page('clusters', () => import('./pages/clusters/AllClustersPage.tsx'), 'AllClustersPage'),
  page('settings', () => import('./pages/settings/SettingsPage.tsx'), 'SettingsPage'),
  page('settings/clusters', () => import('./pages/settings/ClustersPage.tsx'), 'ClustersPage'),
  page('settings/clusters/add', () => import('./pages/settings/AddClusterPage.tsx'), 'AddClusterPage'),
  page(
    'settings/clusters/$cluster',
    () => import('./pages/settings/ConnectionPage.tsx'),
    'ConnectionPage',
    search.clusterSettingsSearch,
  ),
  page(
    'settings/clusters/$cluster/shell',
    () => import('./pages/settings/shell/SshAccessPage.tsx'),
    'SshAccessPage',
    search.sshAccessSearch,
  ),
  page('settings/boards', () => import('./pages/settings/boards/BoardsPage.tsx'), 'BoardsPage', search.boardsSearch),
  page('settings/boards/$board', () => import('./pages/settings/boards/BoardPage.tsx'), 'BoardPage'),
  page(
    'settings/notifications',
    () => import('./pages/settings/notifications/NotificationsPage.tsx'),
    'NotificationsPage',
  ),
  page('settings/notifications/$target', () => import('./pages/settings/notifications/TargetPage.tsx'), 'TargetPage'),
  page('settings/backup', () => import('./pages/settings/backup/BackupPage.tsx'), 'BackupPage'),
  page('settings/audit', () => import('./pages/settings/AuditPage.tsx'), 'AuditPage'),
  page('about', () => import('./pages/about/AboutPage.tsx'), 'AboutPage'),
  page('about/api', () => import('./pages/api-reference/ApiReferencePage.tsx'), 'ApiReferencePage'),
  kit,
] as const

/** Pages that need no sign-in. */
const openPages = [
  openPage('sign-in', () => import('./pages/sign-in/SignInPage.tsx'), 'SignInPage', search.signInSearch),
  openPage('setup', () => import('./pages/setup/SetupPage.tsx'), 'SetupPage'),
  openPage('c/$cluster/reinstalled', () => import('./pages/reinstalled/ReconnectPage.tsx'), 'ReconnectPage'),
  openPage('certificate', () => import('./pages/settings/certificate/CertificatePage.tsx'), 'CertificatePage'),
] as const

// Has to run before the router reads the address.
resumeLastPage()
export const router = createRouter({
  routeTree: root.addChildren([inside.addChildren([home, cluster.addChildren(clusterPages), ...pages]), ...openPages]),
  basepath: basePath || '/',
  defaultPreload: 'intent',
  scrollRestoration: true,
  defaultErrorComponent: PageErrorBoundary,
  defaultNotFoundComponent: NotFoundPage,
  // All search values are plain text: ?q=100 stays a text and needs no quotes.
  parseSearch: (text) => Object.fromEntries(new URLSearchParams(text)),
  stringifySearch: (values) => {
    const given = Object.entries(values).filter((entry): entry is [string, string] => typeof entry[1] === 'string')
    const text = new URLSearchParams(given).toString()
    return text && `?${text}`
  },
})

declare module '@tanstack/react-router' {
  interface Register {
    router: typeof router
  }
}

router.subscribe('onBeforeNavigate', ({ fromLocation, pathChanged }) => {
  if (fromLocation && pathChanged) rememberPreviousPage(fromLocation.href)
})
router.subscribe('onResolved', ({ toLocation, pathChanged }) => {
  rememberLastPage(toLocation.href)
  if (pathChanged) handlePageChange()
})

// The shell asks for the sign-in when it sees that the session has ended.
onSignedOut(() => {
  if (!['/sign-in', '/setup'].includes(router.state.location.pathname)) void refreshSession().catch(() => undefined)
})
setReasonStringsLoader(withPageStrings(async () => null))
resumeAfterSignIn()
