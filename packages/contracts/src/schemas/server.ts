import { z } from 'zod'
import { shortestBackupPassword } from '../about.ts'
import type { AboutInfo, AuditCheck, AuditLine, OwnBackup, OwnCertificate, OwnData, ReleaseNews } from '../index.ts'
import { demoTroubles } from '../session.ts'
import { nothing, reply, type Routes } from './fields.ts'

const backupPassword = z.string().min(shortestBackupPassword).max(1024)

/** This server itself: certificate, releases, backups, audit log and demo. */
export const server = {
  readCertificate: { response: reply<OwnCertificate>() },
  replaceRoot: { response: nothing },
  readAbout: { response: reply<AboutInfo>() },
  saveReleaseFeed: {
    body: z.object({ isOn: z.boolean(), url: z.string().trim().max(500), isPrivate: z.boolean() }),
    response: reply<ReleaseNews>(),
  },
  makeBackup: {
    body: z.object({ password: backupPassword }),
    response: reply<OwnBackup>(),
  },
  readOwnData: { response: reply<OwnData>() },
  saveNightlyBackup: { body: z.object({ password: backupPassword.nullable() }), response: reply<OwnData>() },
  runNightlyBackup: { response: reply<OwnData>() },
  dismissDataNotice: { params: z.object({ notice: z.enum(['rollback', 'lost-secrets']) }), response: nothing },
  replaceKey: { body: z.object({ code: z.string().min(1).max(64) }), response: nothing },
  listAudit: {
    query: z.object({ before: z.coerce.number().int().optional(), text: z.string().max(200).optional() }),
    response: reply<AuditLine[]>(),
  },
  checkAudit: { response: reply<AuditCheck>() },
  causeTrouble: { body: z.object({ trouble: z.enum(demoTroubles) }), response: reply<{ ok: true }>() },
  chooseScenario: {
    body: z.object({ scenario: z.string().regex(/^[a-z0-9-]{1,40}$/) }),
    response: reply<{ cluster: string }>(),
  },
} as const satisfies Routes
