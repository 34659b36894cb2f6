# shellcheck shell=bash
# The registry of container images that ZKP_REGISTRY, ZKP_REGISTRY_USER and ZKP_REGISTRY_PASSWORD name. Sourced.
image_names=(zkp zkp-coordinator zkp-worker zkp-api-gateway)

# log_in FOLDER: keeps the password in this folder. Without a password, Amazon's ECR gives one for the credentials that the
# program aws finds. For other registries, Docker's own configuration then stays in use, with the logins that it has.
log_in() {
  local host=${ZKP_REGISTRY%%/*} user=${ZKP_REGISTRY_USER:-} password=${ZKP_REGISTRY_PASSWORD:-} ecr=()
  if [[ $host =~ ^[0-9]{12}\.dkr[.-]ecr(-fips)?\.([a-z0-9-]+)\.(amazonaws\.com(\.cn)?|on\.aws)$ ]]; then
    ecr=(ecr get-login-password --region "${BASH_REMATCH[2]}")
  elif [[ $host == public.ecr.aws ]]; then
    ecr=(ecr-public get-login-password --region us-east-1) # the only region that has this call
  fi
  if [[ -z $password && ${#ecr[@]} -gt 0 ]]; then
    user=AWS
    password=$(aws "${ecr[@]}") || fail "aws got no password for $host. On GitHub, set the variables ZKP_AWS_ROLE and ZKP_AWS_REGION"
  fi
  if [[ -z $user$password ]]; then return; fi
  [[ -n $user && -n $password ]] || fail "want both ZKP_REGISTRY_USER and ZKP_REGISTRY_PASSWORD, or neither"
  export DOCKER_CONFIG=$1
  printf '%s' "$password" | docker login --username "$user" --password-stdin "$host"
}

# push_images TAG: those that `scripts/ci images` has built.
push_images() {
  local program
  for program in "${image_names[@]}"; do
    docker tag "$program:latest" "$ZKP_REGISTRY/$program:$1"
    quietly "push-$program" docker push "$ZKP_REGISTRY/$program:$1"
  done
}

# push_images_for_cpus TAG FILE ...: `scripts/ci images --save` has written each file, such as arm64.tar, on a machine with that CPU.
# The tag then names a list, from which each machine takes its own image.
push_images_for_cpus() {
  local file cpu program tags=()
  for file in "${@:2}"; do
    cpu=${file##*/}
    tags+=("$1-${cpu%.tar}")
    quietly push-load docker load --input "$file"
    push_images "${tags[-1]}"
  done
  for program in "${image_names[@]}"; do
    quietly "push-$program" docker buildx imagetools create --tag "$ZKP_REGISTRY/$program:$1" "${tags[@]/#/$ZKP_REGISTRY/$program:}"
  done
}
