import { z } from 'zod'
import { cluster, emptyResponse, type Routes } from './fields.ts'

/** The client generates the ID, so that saving twice creates only one draft. */
const draftParams = cluster.extend({ draft: z.string().regex(/^[A-Za-z0-9]{16,64}$/) })
const uploadParams = cluster.extend({ upload: z.string().regex(/^[0-9a-f]{24}$/) })

/** Drafts of forms, and uploads to a storage. */
export const forms = {
  readChoices: {
    summary: 'Read the user’s saved SSH keys and mirror',
    access: 'session',
    params: cluster,
    response: (r) => r.RememberedChoices,
  },
  changeChoices: {
    summary: 'Save or forget SSH keys and the mirror',
    access: 'session',
    params: cluster,
    body: z.object({
      usedKeys: z.array(z.string().max(8000)).max(50).optional(),
      forgetKey: z.string().max(8000).optional(),
      mirror: z.string().max(20).optional(),
      mirrorUrl: z.string().max(2000).optional(),
    }),
    response: (r) => r.RememberedChoices,
  },
  listDrafts: {
    summary: 'List the user’s drafts',
    access: 'session',
    params: cluster,
    response: (r) => z.array(r.DraftRow),
  },
  readDraft: {
    summary: 'Read a draft',
    access: 'session',
    params: draftParams,
    response: (r) => r.Draft,
  },
  saveDraft: {
    summary: 'Save a draft',
    access: 'session',
    params: draftParams,
    body: z.object({
      runbook: z.string().max(60),
      version: z.number().int().min(0),
      typed: z.record(
        z.string().max(60),
        z.union([z.string().max(32_000), z.boolean(), z.array(z.string().max(200)).max(1000)]),
      ),
    }),
    response: () => z.object({ version: z.int() }),
  },
  removeDraft: {
    summary: 'Remove a draft',
    access: 'session',
    params: draftParams,
    response: emptyResponse,
  },
  announceUpload: {
    summary: 'Announce an upload to a storage',
    access: 'session',
    params: cluster,
    body: z.object({
      node: z.string().max(63),
      storage: z.string().max(400),
      content: z.enum(['iso', 'vztmpl', 'import']),
      name: z.string().min(1).max(1000),
      bytes: z.number().int().min(1).max(Number.MAX_SAFE_INTEGER),
      sha256: z
        .string()
        .regex(/^[0-9a-f]{64}$/)
        .optional(),
    }),
    response: (r) => r.Upload,
  },
  sendFile: {
    summary: 'Send the content of an announced upload',
    access: 'session',
    params: uploadParams,
    rawBody: 'application/octet-stream',
    response: (r) => r.Upload,
  },
  readUpload: {
    summary: 'Read the progress of an upload',
    access: 'session',
    params: uploadParams,
    response: (r) => r.Upload,
  },
  cancelUpload: {
    summary: 'Cancel an upload',
    access: 'session',
    params: uploadParams,
    response: (r) => r.Upload,
  },
} as const satisfies Routes
