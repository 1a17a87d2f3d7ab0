import { z } from 'zod'
import { shortestBackupPassword } from '../about.ts'
import { historyLimitsDays } from '../own-data.ts'
import { demoTroubles } from '../session.ts'
import { emptyResponse, type Routes } from './fields.ts'

const backupPassword = z.string().min(shortestBackupPassword).max(1024)
const historyLimit = z.object({ days: z.literal(historyLimitsDays).nullable() })

/** This server itself: certificate, releases, backups, audit log and demo. */
export const server = {
  readCertificate: {
    summary: 'Read Steward’s own TLS certificate',
    access: 'public',
    response: (r) => r.OwnCertificate,
  },
  replaceRoot: {
    summary: 'Replace Steward’s root certificate',
    access: 'admin',
    response: emptyResponse,
  },
  readAbout: {
    summary: 'Read Steward’s version, resource usage and update instructions',
    access: 'admin',
    response: (r) => r.AboutInfo,
  },
  saveReleaseFeed: {
    summary: 'Configure the check for new versions',
    access: 'admin',
    body: z.object({ isOn: z.boolean(), url: z.string().trim().max(500), isPrivate: z.boolean() }),
    response: (r) => r.ReleaseCheck,
  },
  makeBackup: {
    summary: 'Create an encrypted backup of Steward’s data',
    access: 'admin',
    body: z.object({ password: backupPassword }),
    response: (r) => r.OwnBackup,
  },
  readOwnData: {
    summary: 'Read the state of nightly backups and the steps to restore one',
    access: 'admin',
    response: (r) => r.OwnData,
  },
  saveNightlyBackup: {
    summary: 'Set the password of nightly backups, or turn them off with null',
    access: 'admin',
    body: z.object({ password: backupPassword.nullable() }),
    response: (r) => r.OwnData,
  },
  runNightlyBackup: {
    summary: 'Run the nightly backup now',
    access: 'admin',
    response: (r) => r.OwnData,
  },
  readHistoryLimit: {
    summary: 'Read how long finished runs are kept',
    access: 'admin',
    response: () => historyLimit,
  },
  saveHistoryLimit: {
    summary: 'Limit how long finished runs are kept, or keep them all with null',
    access: 'admin',
    body: historyLimit,
    response: () => historyLimit,
  },
  dismissDataNotice: {
    summary: 'Dismiss a notice about Steward’s data',
    access: 'admin',
    params: z.object({ notice: z.enum(['rollback', 'lost-secrets']) }),
    response: emptyResponse,
  },
  replaceKey: {
    summary: 'Replace a lost encryption key, with the code from Steward’s log',
    access: 'public',
    body: z.object({ code: z.string().min(1).max(64) }),
    response: emptyResponse,
  },
  listAudit: {
    summary: 'Read the audit log',
    access: 'admin',
    query: z.object({ before: z.coerce.number().int().optional(), text: z.string().max(200).optional() }),
    response: (r) => z.array(r.AuditLine),
  },
  checkAudit: {
    summary: 'Verify the hash chain of the audit log',
    access: 'admin',
    response: (r) => r.AuditCheck,
  },
  causeTrouble: {
    summary: 'Inject a fault into the demo cluster',
    access: 'session',
    body: z.object({ trouble: z.enum(demoTroubles) }),
    response: emptyResponse,
  },
  chooseScenario: {
    summary: 'Switch the demo to another scenario',
    access: 'session',
    body: z.object({ scenario: z.string().regex(/^[a-z0-9-]{1,40}$/) }),
    response: () => z.object({ cluster: z.string() }),
  },
} as const satisfies Routes
