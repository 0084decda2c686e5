import { Arg, createUnionType, Ctx, Extensions, Field, Mutation, ObjectType, Query, Resolver } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { successType } from "../../platform/graphql/domain-errors.js";
import { notRepeatable, returnDomainErrors } from "../../platform/graphql/mutation.js";
import { anyone, guard, inherited, signedIn } from "../../platform/graphql/policy.js";
import { readTogether } from "../../platform/graphql/read-plan.js";
import type { SignInMethod } from "../../platform/monitoring/request-record.js";
import { AccessCodeRejected, RefreshTokenRejected, TooManyAttempts } from "./identity.errors.js";
import { RefreshSessionInput, SignInInput } from "./identity.inputs.js";
import { isMailToken } from "./mail-links.js";
import { isOneTimeCode } from "./one-time-codes.js";
import type { NewCode } from "./open-sessions.js";
import type { SignedIn, SignInService } from "./sign-in.service.js";
import { viewerOf } from "./viewer.policy.js";
import { ViewerObject } from "./viewer.types.js";

@ObjectType({
  description:
    "An access code that was issued to the signed-in person, an identity that was linked for single sign-on, or an invitation by e-mail.",
})
@guard(inherited)
class NewAccessCode {
  @Field(() => Date, { description: "When the code was issued." })
  issuedAt!: Date;

  @Field(() => String, {
    nullable: true,
    description: "Name of the person who issued the code; null if a command on the server did.",
  })
  issuedBy!: string | null;

  @Field(() => String, {
    nullable: true,
    description: "The email address or subject that was linked for single sign-on; null for an access code.",
  })
  identity!: string | null;

  @Field(() => Boolean, { description: "True for an invitation by e-mail: the links in the person's mails sign in." })
  isForMail!: boolean;

  @Field(() => Boolean, { description: "True if the issuer has said that the code is for the person's badge." })
  isForBadge!: boolean;

  @Field(() => Boolean, { description: "True if this sign-in has used it. The person needs no notice of that one." })
  isCurrent!: boolean;
}

@successType("The sign-in continues with new tokens.")
class RefreshSessionSuccess {
  @Field(() => String, {
    description:
      "Bearer token for HTTP requests and for `connection_init` of a WebSocket. It is valid for ten minutes.",
  })
  accessToken: string;

  @Field(() => Date, { description: "When the access token expires. An open WebSocket stays open." })
  accessTokenExpiresAt: Date;

  @Field(() => String, {
    description:
      "Token for `refreshSession`. It replaces the previous one, which expires a minute after the first use of a new token.",
  })
  refreshToken: string;

  @Field(() => ViewerObject, { description: "The signed-in person." })
  viewer: ViewerObject;

  constructor(signedIn: SignedIn) {
    this.accessToken = signedIn.accessToken;
    this.accessTokenExpiresAt = signedIn.accessTokenExpiresAt;
    this.refreshToken = signedIn.refreshToken;
    this.viewer = new ViewerObject(signedIn.viewer);
  }
}

@successType("The viewer is signed in. Send the access token with every request and keep the refresh token secret.")
class SignInSuccess extends RefreshSessionSuccess {
  @Field(() => [NewAccessCode], {
    description:
      "The access codes that the person got since the last sign-in with this one, newest first and at most 20. At the first sign-in these are all codes of the person, or none if there is only this one. Show them: with a code that the person does not know about, somebody else could sign in under this name.",
  })
  newAccessCodes: readonly NewAccessCode[];

  constructor(signedIn: SignedIn & { readonly newCodes: readonly NewCode[] }) {
    super(signedIn);
    this.newAccessCodes = signedIn.newCodes;
  }
}

@successType("The viewer is signed out. The tokens of this sign-in no longer work and its WebSockets are closed.")
class SignOutSuccess {
  @Field(() => Boolean, { description: "Always true." })
  signedOut = true;
}

const SignInResult = createUnionType({
  name: "SignInResult",
  description: "The result of `signIn`.",
  types: () => [SignInSuccess, AccessCodeRejected, TooManyAttempts] as const,
});
const RefreshSessionResult = createUnionType({
  name: "RefreshSessionResult",
  description: "The result of `refreshSession`.",
  types: () => [RefreshSessionSuccess, RefreshTokenRejected] as const,
});

@Resolver()
export class IdentityResolver {
  constructor(private readonly signIns: SignInService) {}

  @guard(signedIn)
  @readTogether
  @Query(() => ViewerObject, { description: "The signed-in person." })
  viewer(@Ctx() context: Context): ViewerObject {
    return new ViewerObject(viewerOf(context));
  }

  @guard(anyone)
  @Extensions({ oncePerOperation: true })
  @Mutation(() => SignInResult, {
    description:
      "Signs in with a personal access code and returns tokens. Does not require an access token. Allowed once per operation.",
  })
  async signIn(
    @Arg("input", () => SignInInput, { description: "The input of the mutation." }) input: SignInInput,
    @Ctx() context: Context,
  ): Promise<object> {
    const result = await returnDomainErrors(async () => {
      const signedIn = await this.signIns.signIn(input.accessCode, context.clientAddress, input);
      context.signInAs(signedIn.viewer);
      return new SignInSuccess(signedIn);
    });
    const method = methodOf(input.accessCode);
    if (!(result instanceof SignInSuccess)) context.record?.noteFailedSignIn(method, context.clientAddress);
    return result;
  }

  @guard(anyone)
  @Extensions({ oncePerOperation: true })
  @notRepeatable("the old token is accepted again only until the new ones are used")
  @Mutation(() => RefreshSessionResult, {
    description:
      "Returns new tokens for a refresh token. Does not require an access token. Allowed once per operation.",
  })
  refreshSession(
    @Arg("input", () => RefreshSessionInput, { description: "The input of the mutation." }) input: RefreshSessionInput,
    @Ctx() context: Context,
  ): Promise<object> {
    return returnDomainErrors(async () => {
      const signedIn = await this.signIns.refresh(input.refreshToken);
      context.signInAs(signedIn.viewer);
      return new RefreshSessionSuccess(signedIn);
    });
  }

  @guard(signedIn)
  @notRepeatable("it ends the session that a repeat would need")
  @Mutation(() => SignOutSuccess, {
    description: "Ends the current sign-in. Its tokens stop working and its WebSockets are closed.",
  })
  async signOut(@Ctx() context: Context): Promise<SignOutSuccess> {
    await this.signIns.signOut(viewerOf(context));
    return new SignOutSuccess();
  }
}

function methodOf(code: string): SignInMethod {
  if (isMailToken(code)) return "mail_link";
  return isOneTimeCode(code) ? "single_sign_on" : "access_code";
}
