import { ensureProgramInstalled } from '@steward/testing/find-program'

/** Installs certutil, which a browser test uses to add a root certificate to Chromium. */
ensureProgramInstalled('certutil', 'libnss3-tools')
