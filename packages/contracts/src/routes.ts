/**
 * Every route of Steward's API: method and path. This file does not import zod, because the first screen loads it
 * without the schemas. Parameters, bodies and responses are in `schemas/`, under the same names.
 */
export const routes = {
  // session
  readSession: { method: 'GET', path: '/api/session' },
  listRealms: { method: 'GET', path: '/api/clusters/:cluster/realms' },
  signIn: { method: 'POST', path: '/api/session/sign-in' },
  answerSecondFactor: { method: 'POST', path: '/api/session/second-factor' },
  /** Signing in to an OpenID realm: these two return the provider's URL and accept its response. */
  startOpenId: { method: 'POST', path: '/api/session/openid' },
  finishOpenId: { method: 'POST', path: '/api/session/openid/answer' },
  useTerminalCode: { method: 'POST', path: '/api/session/terminal-code' },
  signOut: { method: 'POST', path: '/api/session/sign-out' },
  listSessions: { method: 'GET', path: '/api/session/all' },
  endSession: { method: 'POST', path: '/api/session/end' },
  signOutEverywhere: { method: 'POST', path: '/api/session/sign-out-everywhere' },

  // initial setup, and adding a cluster later
  unlockSetup: { method: 'POST', path: '/api/setup/unlock' },
  setUpFromBackup: { method: 'PUT', path: '/api/setup/backup' },
  probeAddress: { method: 'POST', path: '/api/connections/probe' },
  createConnection: { method: 'POST', path: '/api/connections' },
  listConnections: { method: 'GET', path: '/api/connections' },
  updateConnection: { method: 'PUT', path: '/api/connections/:cluster' },
  repinEndpoint: { method: 'POST', path: '/api/connections/:cluster/repin' },
  readWithSignIn: { method: 'POST', path: '/api/connections/:cluster/reading/sign-in' },
  planReader: { method: 'GET', path: '/api/connections/:cluster/reading/plan' },
  makeReader: { method: 'POST', path: '/api/connections/:cluster/reading/make' },
  pasteToken: { method: 'POST', path: '/api/connections/:cluster/reading/paste' },
  planRemoval: { method: 'GET', path: '/api/connections/:cluster/removal-plan' },
  removeConnection: { method: 'DELETE', path: '/api/connections/:cluster' },

  // live cluster state
  readCluster: { method: 'GET', path: '/api/clusters/:cluster' },
  listGuests: { method: 'GET', path: '/api/clusters/:cluster/guests' },
  listNodes: { method: 'GET', path: '/api/clusters/:cluster/nodes' },
  listStorages: { method: 'GET', path: '/api/clusters/:cluster/storages' },
  listTasks: { method: 'GET', path: '/api/clusters/:cluster/tasks' },
  listFindings: { method: 'GET', path: '/api/clusters/:cluster/findings' },
  readFreeVmid: { method: 'GET', path: '/api/clusters/:cluster/free-vmid' },
  checkAccess: { method: 'GET', path: '/api/clusters/:cluster/access' },
  readFirewall: { method: 'GET', path: '/api/clusters/:cluster/firewall' },
  readFirewallLog: { method: 'GET', path: '/api/clusters/:cluster/firewall/log' },
  checkFirewall: { method: 'GET', path: '/api/clusters/:cluster/firewall/check' },
  readReinstallation: { method: 'GET', path: '/api/clusters/:cluster/reinstallation' },
  reconnectNode: { method: 'POST', path: '/api/clusters/:cluster/reinstallation' },
  readUpdateTasks: { method: 'GET', path: '/api/clusters/:cluster/update-tasks' },
  finishUpdate: { method: 'POST', path: '/api/clusters/:cluster/update-tasks' },
  readOwnAccess: { method: 'GET', path: '/api/clusters/:cluster/nodes/:node/own-access' },
  renewOwnAccess: { method: 'POST', path: '/api/clusters/:cluster/nodes/:node/own-access' },
  resumeNodeSchedules: { method: 'POST', path: '/api/clusters/:cluster/nodes/:node/resume-schedules' },
  readRecoveryPlan: { method: 'GET', path: '/api/clusters/:cluster/nodes/:node/recovery-plan' },
  listSavedSettings: { method: 'GET', path: '/api/clusters/:cluster/nodes/:node/saved-settings' },
  readSavedSettings: { method: 'GET', path: '/api/clusters/:cluster/nodes/:node/saved-settings/content' },
  saveNodeSettings: { method: 'POST', path: '/api/clusters/:cluster/nodes/:node/saved-settings' },
  listEntries: { method: 'GET', path: '/api/clusters/:cluster/lists/:kind' },
  listBackups: { method: 'GET', path: '/api/clusters/:cluster/guests/:vmid/backups' },
  readBackupHistory: { method: 'GET', path: '/api/clusters/:cluster/backups' },
  readTaskExplanation: { method: 'GET', path: '/api/clusters/:cluster/task-explanation' },
  readStuck: { method: 'GET', path: '/api/clusters/:cluster/guests/:vmid/stuck' },
  readGuestDiagnosis: { method: 'GET', path: '/api/clusters/:cluster/guests/:vmid/diagnosis' },
  startGuestDiagnosis: { method: 'POST', path: '/api/clusters/:cluster/guests/:vmid/diagnosis' },
  findAttachmentOptions: { method: 'POST', path: '/api/clusters/:cluster/guests/:vmid/attachment-options' },
  readSummary: { method: 'GET', path: '/api/clusters/:cluster/summary' },
  listClusterLines: { method: 'GET', path: '/api/clusters' },
  readLoad: { method: 'GET', path: '/api/clusters/:cluster/history' },
  /** Steward's own history, which includes removed objects. */
  readHistory: { method: 'GET', path: '/api/clusters/:cluster/past/:kind' },
  listEvents: { method: 'GET', path: '/api/clusters/:cluster/changes' },
  listVersions: { method: 'GET', path: '/api/clusters/:cluster/versions' },
  readVersions: { method: 'GET', path: '/api/clusters/:cluster/versions/:kind' },
  readGrant: { method: 'GET', path: '/api/clusters/:cluster/permissions/grant' },
  askNodeAgain: { method: 'POST', path: '/api/clusters/:cluster/nodes/:node/ask-again' },
  readBridgeGuests: { method: 'GET', path: '/api/clusters/:cluster/nodes/:node/bridges' },
  readNodeLinks: { method: 'GET', path: '/api/clusters/:cluster/nodes/:node/links' },
  checkNodeLinks: { method: 'POST', path: '/api/clusters/:cluster/nodes/:node/links' },
  readNodeLoss: { method: 'GET', path: '/api/clusters/:cluster/nodes/:node/loss' },
  checkPermissions: { method: 'GET', path: '/api/clusters/:cluster/permissions' },
  readWorld: { method: 'GET', path: '/api/clusters/:cluster/world' },
  live: { method: 'GET', path: '/api/clusters/:cluster/live' },

  // diagnosis
  listRules: { method: 'GET', path: '/api/clusters/:cluster/rules' },
  changeRules: { method: 'PUT', path: '/api/clusters/:cluster/rules' },
  approveWebPage: { method: 'POST', path: '/api/clusters/:cluster/guests/:vmid/web-page/approve' },
  snoozeFinding: { method: 'POST', path: '/api/clusters/:cluster/findings/snooze' },
  markFinding: { method: 'POST', path: '/api/clusters/:cluster/findings/on-purpose' },
  markFindingSeen: { method: 'POST', path: '/api/clusters/:cluster/findings/seen' },
  listIncidents: { method: 'GET', path: '/api/clusters/:cluster/incidents' },
  markIncidentSeen: { method: 'POST', path: '/api/clusters/:cluster/incidents/seen' },
  reopenFinding: { method: 'POST', path: '/api/clusters/:cluster/findings/reopen' },

  // runs: all changes
  listRunbooks: { method: 'GET', path: '/api/clusters/:cluster/runbooks' },
  listOffers: { method: 'GET', path: '/api/clusters/:cluster/runs/offers' },
  listRuns: { method: 'GET', path: '/api/clusters/:cluster/runs' },
  listChildRuns: { method: 'GET', path: '/api/clusters/:cluster/child-runs' },
  planRun: { method: 'POST', path: '/api/clusters/:cluster/runs/plan' },
  exportRun: { method: 'POST', path: '/api/clusters/:cluster/runs/export' },
  startRun: { method: 'POST', path: '/api/clusters/:cluster/runs' },
  readRun: { method: 'GET', path: '/api/clusters/:cluster/runs/:run' },
  checkCreatedGuest: { method: 'GET', path: '/api/clusters/:cluster/runs/:run/guests/:vmid' },
  takeNewSecret: { method: 'POST', path: '/api/clusters/:cluster/runs/:run/secret' },
  decideRun: { method: 'POST', path: '/api/clusters/:cluster/runs/:run/decide' },
  signInForRun: { method: 'POST', path: '/api/clusters/:cluster/runs/:run/root' },
  listSavePoints: { method: 'GET', path: '/api/clusters/:cluster/save-points' },
  changeFreeze: { method: 'PUT', path: '/api/clusters/:cluster/freeze' },

  // package mirrors
  measureMirror: { method: 'POST', path: '/api/clusters/:cluster/nodes/:node/mirrors/:mirror' },

  // templates, and newer images from their vendors
  listTemplates: { method: 'GET', path: '/api/clusters/:cluster/templates' },
  readImageNews: { method: 'GET', path: '/api/clusters/:cluster/templates/images/:image' },

  // recurring schedules and restore tests
  listSchedules: { method: 'GET', path: '/api/clusters/:cluster/schedules' },
  planSchedule: { method: 'POST', path: '/api/clusters/:cluster/schedules/plan' },
  saveSchedule: { method: 'POST', path: '/api/clusters/:cluster/schedules' },
  pauseSchedule: { method: 'PUT', path: '/api/clusters/:cluster/schedules/:schedule/pause' },
  removeSchedule: { method: 'DELETE', path: '/api/clusters/:cluster/schedules/:schedule' },
  readUps: { method: 'GET', path: '/api/clusters/:cluster/ups' },
  checkUps: { method: 'POST', path: '/api/clusters/:cluster/ups/probe' },
  planUpsShutdown: { method: 'GET', path: '/api/clusters/:cluster/ups/plan' },
  saveUps: { method: 'PUT', path: '/api/clusters/:cluster/ups' },
  removeUps: { method: 'DELETE', path: '/api/clusters/:cluster/ups' },
  actOnUps: { method: 'POST', path: '/api/clusters/:cluster/ups/action' },
  listRestoreTests: { method: 'GET', path: '/api/clusters/:cluster/restore-tests' },
  readRestoreTestScreenshot: { method: 'GET', path: '/api/clusters/:cluster/restore-tests/:test/screenshot' },
  readBackupToken: { method: 'GET', path: '/api/clusters/:cluster/backup-token' },
  createBackupToken: { method: 'POST', path: '/api/clusters/:cluster/backup-token' },
  removeBackupToken: { method: 'DELETE', path: '/api/clusters/:cluster/backup-token' },
  planRestoreTestToken: { method: 'GET', path: '/api/clusters/:cluster/restore-test-token' },
  createRestoreTestToken: { method: 'POST', path: '/api/clusters/:cluster/restore-test-token' },
  removeRestoreTestToken: { method: 'DELETE', path: '/api/clusters/:cluster/restore-test-token' },

  // updates inside guests
  listGuestUpdates: { method: 'GET', path: '/api/clusters/:cluster/guest-updates' },
  readGuestUpdates: { method: 'GET', path: '/api/clusters/:cluster/guest-updates/:vmid' },
  saveGuestUpdateSettings: { method: 'POST', path: '/api/clusters/:cluster/guest-updates/settings' },
  listApplications: { method: 'GET', path: '/api/clusters/:cluster/applications' },
  readApplication: { method: 'GET', path: '/api/clusters/:cluster/applications/:vmid/:name' },
  refreshApplications: { method: 'POST', path: '/api/clusters/:cluster/application-guests/:vmid/refresh' },
  enableApplications: { method: 'POST', path: '/api/clusters/:cluster/application-guests/:vmid/settings' },
  saveApplicationSettings: { method: 'POST', path: '/api/clusters/:cluster/applications/:vmid/:name/settings' },

  // remembered choices and drafts of forms
  readChoices: { method: 'GET', path: '/api/clusters/:cluster/choices' },
  changeChoices: { method: 'POST', path: '/api/clusters/:cluster/choices' },
  listDrafts: { method: 'GET', path: '/api/clusters/:cluster/drafts' },
  readDraft: { method: 'GET', path: '/api/clusters/:cluster/drafts/:draft' },
  saveDraft: { method: 'PUT', path: '/api/clusters/:cluster/drafts/:draft' },
  removeDraft: { method: 'DELETE', path: '/api/clusters/:cluster/drafts/:draft' },

  // uploads to a storage; `sendFile` takes the raw file as its body
  announceUpload: { method: 'POST', path: '/api/clusters/:cluster/uploads' },
  sendFile: { method: 'PUT', path: '/api/clusters/:cluster/uploads/:upload' },
  readUpload: { method: 'GET', path: '/api/clusters/:cluster/uploads/:upload' },
  cancelUpload: { method: 'DELETE', path: '/api/clusters/:cluster/uploads/:upload' },

  // what fills storages, adding them, and the files in their backups
  readSpace: { method: 'GET', path: '/api/clusters/:cluster/nodes/:node/space' },
  readDisks: { method: 'GET', path: '/api/clusters/:cluster/nodes/:node/disks' },
  refreshDiskHealth: { method: 'POST', path: '/api/clusters/:cluster/nodes/:node/disks/health' },
  scanStorage: { method: 'POST', path: '/api/clusters/:cluster/nodes/:node/storage-scan' },
  createBackupKey: { method: 'POST', path: '/api/clusters/:cluster/backup-keys' },
  listBackupFiles: { method: 'GET', path: '/api/clusters/:cluster/nodes/:node/backup-files' },
  downloadBackupFile: { method: 'GET', path: '/api/clusters/:cluster/nodes/:node/backup-files/download' },

  // SSH access to nodes
  planSshSetup: { method: 'POST', path: '/api/clusters/:cluster/ssh-setup/plan' },
  openSshSetup: { method: 'POST', path: '/api/clusters/:cluster/ssh-setup' },
  finishSshSetup: { method: 'POST', path: '/api/clusters/:cluster/ssh-setup/finish' },
  readChannel: { method: 'GET', path: '/api/clusters/:cluster/channel' },
  setUpChannel: { method: 'POST', path: '/api/clusters/:cluster/channel/:node' },
  confirmHostKey: { method: 'POST', path: '/api/clusters/:cluster/channel/:node/host-key' },
  proveChannel: { method: 'POST', path: '/api/clusters/:cluster/channel/:node/prove' },
  removeChannel: { method: 'DELETE', path: '/api/clusters/:cluster/channel/:node' },

  /** The console itself is a WebSocket at `/api/clusters/:cluster/consoles/:console`. */
  openConsole: { method: 'POST', path: '/api/clusters/:cluster/consoles' },
  readGuestUsage: { method: 'GET', path: '/api/clusters/:cluster/nodes/:node/guest-usage' },
  readNodeLog: { method: 'GET', path: '/api/clusters/:cluster/nodes/:node/log' },
  // boards: requests of shared tablets, and their administration
  openBoard: { method: 'POST', path: '/api/board' },
  readBoard: { method: 'GET', path: '/api/board' },
  reportTile: { method: 'POST', path: '/api/board/report' },
  pressTile: { method: 'POST', path: '/api/board/press' },
  readEmbed: { method: 'GET', path: '/api/embeds/:embed' },
  listBoards: { method: 'GET', path: '/api/boards' },
  saveBoard: { method: 'PUT', path: '/api/boards/:board' },
  removeBoard: { method: 'DELETE', path: '/api/boards/:board' },
  previewBoard: { method: 'POST', path: '/api/boards/preview' },
  tryUrl: { method: 'POST', path: '/api/boards/try-url' },
  listBoardAccess: { method: 'GET', path: '/api/boards/:board/access' },
  makeBoardAccess: { method: 'POST', path: '/api/boards/:board/access/:cluster' },
  pasteBoardToken: { method: 'PUT', path: '/api/boards/:board/access/:cluster' },
  listEmbeds: { method: 'GET', path: '/api/boards/:board/embeds' },
  createEmbed: { method: 'POST', path: '/api/boards/:board/embeds' },
  confirmEmbed: { method: 'POST', path: '/api/boards/:board/embeds/:embed/confirm' },
  removeEmbed: { method: 'DELETE', path: '/api/boards/:board/embeds/:embed' },
  listBoardDevices: { method: 'GET', path: '/api/board-devices' },
  approveBoardDevice: { method: 'POST', path: '/api/board-devices' },
  removeBoardDevice: { method: 'DELETE', path: '/api/board-devices/:device' },

  // the certificate of this server
  readCertificate: { method: 'GET', path: '/api/certificate' },
  replaceRoot: { method: 'POST', path: '/api/certificate' },

  listTargets: { method: 'GET', path: '/api/notifications/targets' },
  saveTarget: { method: 'PUT', path: '/api/notifications/targets/:target' },
  removeTarget: { method: 'DELETE', path: '/api/notifications/targets/:target' },
  testTarget: { method: 'POST', path: '/api/notifications/targets/:target/test' },
  listProblemFates: { method: 'GET', path: '/api/notifications/problems' },
  tellNow: { method: 'POST', path: '/api/notifications/tell-now/:cluster' },
  readOwnAddress: { method: 'GET', path: '/api/own-address' },
  readPushKey: { method: 'GET', path: '/api/notifications/push-key' },
  listPveSources: { method: 'GET', path: '/api/notifications/pve' },
  listNotifications: { method: 'GET', path: '/api/notifications' },
  readAbout: { method: 'GET', path: '/api/about' },
  saveReleaseFeed: { method: 'PUT', path: '/api/about/releases' },
  makeBackup: { method: 'POST', path: '/api/about/backups' },
  readOwnData: { method: 'GET', path: '/api/about/data' },
  saveNightlyBackup: { method: 'PUT', path: '/api/about/nightly-backup' },
  runNightlyBackup: { method: 'POST', path: '/api/about/nightly-backup/run' },
  readHistoryLimit: { method: 'GET', path: '/api/about/history-limit' },
  saveHistoryLimit: { method: 'PUT', path: '/api/about/history-limit' },
  dismissDataNotice: { method: 'DELETE', path: '/api/about/notices/:notice' },
  replaceKey: { method: 'POST', path: '/api/about/key' },
  listAudit: { method: 'GET', path: '/api/audit' },
  checkAudit: { method: 'GET', path: '/api/audit/check' },

  // the simulated world of the demo
  causeTrouble: { method: 'POST', path: '/api/demo/trouble' },
  chooseScenario: { method: 'POST', path: '/api/demo/scenario' },
} as const satisfies Record<string, { method: 'GET' | 'POST' | 'PUT' | 'DELETE'; path: `/api/${string}` }>

export type RouteName = keyof typeof routes
export const isRouteName = (name: string): name is RouteName => name in routes

/** The header that carries the key of an embedded board, which has no cookie. */
export const boardKeyHeader = 'x-board-key'

/** The path to which an OpenID provider redirects users. It must be registered with the provider. */
export const openIdReturnPath = '/api/session/openid'

/**
 * The value of the `x-steward` header on background requests, sent with no user action since the previous request.
 * These do not keep the session alive.
 */
export const backgroundRequestMarker = 'by-itself'

/** The value of `x-steward` on the web app's other requests. */
export const userRequestMarker = 'used'
